package io.tallystick.cards.clearing;

import io.tallystick.base.Checks;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.KeptCards;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeChains;
import io.tallystick.cards.dispute.DisputeRules;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.dispute.Sale;
import io.tallystick.cards.dispute.Sales;
import io.tallystick.cards.dispute.Verdict;
import io.tallystick.cards.file.DisputeRecord;
import io.tallystick.cards.file.Judged;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.file.Stage;
import io.tallystick.cards.ledger.Answers;
import io.tallystick.cards.presentment.ChainOutcome;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.presentment.Originals;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.cards.refund.NamedSale;
import io.tallystick.cards.refund.RefundTotal;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Books some records of a file's disputes, in rounds. A round sends at most one step of each sale,
 * so each is judged after those before it. A chain that another step has overtaken fails on its
 * number, and its record is judged again.
 *
 * <p>A sale whose first record here is a chargeback is assumed to be untouched, which saves most
 * reads. If it is not, the chain fails on the first step's number or on the reversal's id. No
 * rejection rests on that assumption.
 */
final class DisputeSender {
  /** Rounds in a row without a result: far more than a sale has steps. */
  private static final int ROUNDS_MAX = 1_000;

  private final Ledger ledger;
  private final Originals originals;
  private final Sales sales;
  private final KeptCards kept;
  private final TakenFile file;
  private final DisputeRules rules;
  private final List<Judged> records;
  private final DisputeChains chains = new DisputeChains();
  private final Map<Integer, Outcome> outcomes = new HashMap<>();

  /** By line, the attempt of ids after refusals have used up earlier ones. */
  private final Map<Integer, Integer> attempts = new HashMap<>();

  /** By ARN. */
  private final Map<String, Optional<Sale>> known = new HashMap<>();

  /** By ARN, the card that its steps credit and charge. */
  private final Map<String, Optional<CardAccounts>> cards = new HashMap<>();

  /** By ARN, minor units of the refunds that name a sale. */
  private final Map<String, Long> refunded = new HashMap<>();

  /** ARNs whose entry in {@link #known} was overtaken, or only assumed. */
  private final Set<String> stale = new HashSet<>();

  /** Whether an earlier or concurrent run of the file has decided one of these lines. */
  private boolean isRepeated;

  /** A booked step with its sale, or a rejection. The other fields are null. */
  record Outcome(CaseState booked, Sale sale, Rejection rejection) {
    static Outcome of(Rejection rejection) {
      return new Outcome(null, null, rejection);
    }
  }

  private record Planned(DisputeRecord record, Verdict verdict, List<Posting> chain) {}

  /**
   * Reads the records' original sales, their cards and refunds. No step changes those, so this may
   * run while earlier records are being booked.
   */
  DisputeSender(
      Ledger ledger,
      Function<Collection<NamedSale>, Map<NamedSale, RefundTotal>> refunds,
      KeptCards kept,
      TakenFile file,
      DisputeRules rules,
      List<Judged> records) {
    this.kept = kept;
    this.ledger = ledger;
    this.originals = new Originals(ledger);
    this.sales = new Sales(ledger);
    this.file = file;
    this.rules = rules;
    this.records = records;
    readOriginals(wellFormed());
    refunds.apply(chargedBack()).forEach((sale, total) -> refunded.put(sale.arn(), total.amount()));
  }

  private List<NamedSale> chargedBack() {
    return wellFormed().stream()
        .filter(record -> record.stage() == Stage.CHARGEBACK)
        .map(DisputeRecord::arn)
        .flatMap(arn -> known.get(arn).map(sale -> NamedSale.of(arn, sale.original())).stream())
        .toList();
  }

  private List<DisputeRecord> wellFormed() {
    return records.stream()
        .filter(DisputeRecord.class::isInstance)
        .map(DisputeRecord.class::cast)
        .toList();
  }

  /** Books or rejects each record. Returns the outcomes in the same order. */
  List<Outcome> send() {
    for (Judged record : records) {
      if (record instanceof Rejection malformed) {
        outcomes.put(record.line(), Outcome.of(malformed));
      }
    }
    List<DisputeRecord> open = new ArrayList<>(wellFormed());
    readStale();
    int overtaken = 0;
    while (!open.isEmpty()) {
      int decided = outcomes.size();
      submit(plan(open));
      open.removeIf(record -> outcomes.containsKey(record.line()));
      if (isRepeated) {
        readRejections(open);
        isRepeated = false;
      }
      readStale();
      overtaken = outcomes.size() > decided ? 0 : overtaken + 1;
      Checks.that(overtaken <= ROUNDS_MAX, "only the program takes the ids of disputes");
    }
    return records.stream().map(record -> outcomes.get(record.line())).toList();
  }

  private void readOriginals(List<DisputeRecord> open) {
    Map<String, DisputeRecord> first = new LinkedHashMap<>();
    open.forEach(record -> first.putIfAbsent(record.arn(), record));
    Map<String, Original> found = originals.find(first.keySet());
    Map<String, CardAccounts> keptCards = kept.of(found);
    first.forEach(
        (arn, record) -> {
          Optional<Sale> assumed = Optional.ofNullable(found.get(arn)).map(Sale::untouched);
          known.put(arn, assumed);
          if (assumed.isPresent()) {
            cards.put(arn, Optional.ofNullable(keptCards.get(arn)));
            if (!rules.judge(record, assumed, 0).isAccepted()) {
              stale.add(arn);
            }
          }
        });
  }

  private void readStale() {
    Map<String, Original> overtaken = new HashMap<>();
    stale.forEach(arn -> overtaken.put(arn, known.get(arn).orElseThrow().original()));
    sales.read(overtaken).forEach((arn, sale) -> known.put(arn, Optional.of(sale)));
    stale.clear();
  }

  /** Takes the results that another run of this file has stored. */
  private void readRejections(List<DisputeRecord> open) {
    List<Id> ids = open.stream().map(record -> chains.lineId(file, record.line())).toList();
    Iterator<Lookup> found = ledger.findAll(ids).iterator();
    for (DisputeRecord record : open) {
      Optional<Settled> line = found.next().transfer();
      if (line.isPresent()) {
        DisputeChains.rejection(record, line.get())
            .ifPresentOrElse(
                rejection -> outcomes.put(record.line(), Outcome.of(rejection)),
                // The sale may have been cleared after this run had searched for it.
                () ->
                    known.compute(
                        record.arn(),
                        (arn, sale) -> sale.or(() -> originals.find(arn).map(Sale::untouched))));
        readAgain(record.arn());
      }
    }
    open.removeIf(record -> outcomes.containsKey(record.line()));
  }

  private void readAgain(String arn) {
    if (known.get(arn).isPresent()) {
      stale.add(arn);
    }
  }

  /** The chains of one round, as many as fit into a request. */
  private List<Planned> plan(List<DisputeRecord> open) {
    List<Planned> round = new ArrayList<>();
    Set<String> busy = new HashSet<>();
    Body body = new Body();
    for (DisputeRecord record : open) {
      Optional<Sale> sale = known.get(record.arn());
      Optional<CaseState> booked = sale.flatMap(one -> one.stepOf(file.name(), record.line()));
      if (booked.isPresent()) {
        CaseState shown =
            new CaseState(booked.get().step().withRecord(record), booked.get().bookedNs());
        outcomes.put(record.line(), new Outcome(shown, sale.get(), null));
      } else if (!busy.contains(record.arn())) {
        Planned next = plan(record, sale);
        if (!body.add(next.chain())) {
          break;
        }
        round.add(next);
        if (next.verdict().isAccepted()) {
          busy.add(record.arn());
        }
      }
    }
    return round;
  }

  private Planned plan(DisputeRecord record, Optional<Sale> sale) {
    Verdict verdict = rules.judge(record, sale, refunded.getOrDefault(record.arn(), 0L));
    if (!verdict.isAccepted()) {
      return new Planned(record, verdict, List.of(chains.ofRejection(verdict.rejection(), file)));
    }
    DisputeStep step = verdict.step().withAttempt(attempts.getOrDefault(record.line(), 0));
    Optional<CardAccounts> card =
        cards.computeIfAbsent(record.arn(), arn -> kept.of(sale.orElseThrow().original()));
    return new Planned(
        record, new Verdict(step, null), chains.of(step, sale.orElseThrow(), card, file));
  }

  private void submit(List<Planned> round) {
    if (round.isEmpty()) {
      return;
    }
    List<RowResult> results =
        ledger.submit(round.stream().flatMap(one -> one.chain().stream()).toList()).join();
    int from = 0;
    for (Planned planned : round) {
      List<RowResult> own = results.subList(from, from + planned.chain().size());
      from += own.size();
      if (planned.verdict().isAccepted()) {
        takeStep(planned, own);
      } else {
        takeRejection(planned.verdict().rejection(), own.get(0));
      }
    }
  }

  private void takeRejection(Rejection rejection, RowResult result) {
    if (result.isCreated()) {
      outcomes.put(rejection.line(), Outcome.of(rejection));
    } else if (isTaken(result)) {
      isRepeated = true;
    } else {
      throw Answers.refused(List.of(result));
    }
  }

  private void takeStep(Planned planned, List<RowResult> results) {
    DisputeRecord record = planned.record();
    if (results.get(0).isCreated()) {
      // The time of the row that numbers the step, as a later read returns it.
      CaseState booked = new CaseState(planned.verdict().step(), results.get(1).timestampNs());
      Sale sale = known.get(record.arn()).orElseThrow().with(booked);
      known.put(record.arn(), Optional.of(sale));
      outcomes.put(record.line(), new Outcome(booked, sale, null));
      return;
    }
    stale.add(record.arn());
    if (results.stream().anyMatch(DisputeSender::isTaken)) {
      isRepeated = true;
      return;
    }
    if (Codes.isOfCardholders(planned.chain().get(ChainResult.of(results).row()).code())) {
      // A card never stops a step.
      cards.put(record.arn(), Optional.empty());
      return;
    }
    switch (ChainOutcome.ofRefused(results)) {
      case NEXT_ATTEMPT -> attempts.merge(record.line(), 1, Integer::sum);
      case ACCOUNT_CLOSED -> reject(record, "account_closed", "an account of a member was closed");
      case ACCOUNT_FULL ->
          reject(record, "account_full", "an account of a member can take no more");
      case ACCOUNT_MISSING -> throw Answers.accountsMissing();
      case CLEARED, DUPLICATE -> Checks.that(false, "a refused chain has a cause");
    }
  }

  private void reject(DisputeRecord record, String code, String why) {
    Rejection rejection = record.rejected("arn", code, why);
    List<Posting> stored = List.of(chains.ofRejection(rejection, file));
    takeRejection(rejection, ledger.submit(stored).join().get(0));
  }

  private static boolean isTaken(RowResult result) {
    return result.isSettled() || result.isTakenOtherwise();
  }
}
