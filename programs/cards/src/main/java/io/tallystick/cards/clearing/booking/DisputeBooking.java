package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeChains;
import io.tallystick.cards.clearing.dispute.DisputeRules;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.clearing.dispute.Sales;
import io.tallystick.cards.clearing.refund.NamedSale;
import io.tallystick.cards.clearing.refund.RefundTotals;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.RecordRejected;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Books a group of a file's disputes. A round sends at most one step of each sale, so each is
 * judged after those before it. A chain that another step has overtaken fails on its number, and
 * its record is judged again.
 *
 * <p>A sale whose first record here is a chargeback is assumed to be untouched, which saves most
 * reads. If it is not, the chain fails on the first step's number or on the reversal's id. No
 * rejection rests on that assumption.
 */
final class DisputeBooking implements Pipeline.Group {
  /** A first chargeback has up to nine rows, so the chains of this many fit into a request. */
  static final int TOGETHER_MAX = Ledger.ROWS_MAX / 9;

  /** Rounds in a row without a result: far more than a sale has steps. */
  private static final int ROUNDS_MAX = 1_000;

  private final Ledger ledger;
  private final KeptCards kept;
  private final TakenFile file;
  private final DisputeRules rules;
  private final DisputeChains chains = new DisputeChains();
  private final List<DisputeRecord> open;

  /** By line. */
  private final Map<Integer, Judged> results = new HashMap<>();

  /** By line, the attempt of ids after refusals have used up earlier ones. */
  private final Map<Integer, Integer> attempts = new HashMap<>();

  /** By ARN; lacks those under which nothing was cleared. */
  private final Map<String, Sale> sales = new HashMap<>();

  /** By ARN, the kept card that its steps credit and charge. */
  private final Map<String, CardAccounts> cards = new HashMap<>();

  /** ARNs whose cards are closed or full. */
  private final Set<String> refusedCards = new HashSet<>();

  /** By ARN, minor units of the refunds that name a sale. */
  private final Map<String, Long> refunded = new HashMap<>();

  /** ARNs whose sales are only assumed to be untouched. */
  private final Set<String> assumed = new HashSet<>();

  /** ARNs whose steps have to be read before their next record is judged. */
  private final Set<String> stale = new HashSet<>();

  /** Whether an earlier or concurrent run of the file has decided one of these lines. */
  private boolean isRepeated;

  private int roundsWithoutResult;

  /**
   * A step that is booked, and its sale.
   *
   * @param unbooked present if the issuer has to credit or charge its kept card itself
   */
  record Booked(CaseState state, Sale sale, Optional<RecordMatched> unbooked) implements Judged {
    Booked(CaseState state, Sale sale) {
      this(state, sale, Optional.empty());
    }

    @Override
    public int line() {
      return state.step().line();
    }
  }

  /** Reads the records' original sales and their cards, which no step changes. */
  DisputeBooking(
      Ledger ledger,
      TakenFile file,
      DisputeRules rules,
      KeptCards kept,
      List<DisputeRecord> records) {
    this.ledger = ledger;
    this.file = file;
    this.rules = rules;
    this.kept = kept;
    this.open = new ArrayList<>(records);
    Map<String, Stage> first = new HashMap<>();
    records.forEach(record -> first.putIfAbsent(record.arn(), record.stage()));
    readOriginals(first.keySet());
    sales.keySet().forEach(arn -> (first.get(arn) == Stage.CHARGEBACK ? assumed : stale).add(arn));
  }

  private void readOriginals(Set<String> arns) {
    Map<String, Original> found = new Originals(ledger).find(arns);
    found.forEach((arn, original) -> sales.put(arn, Sale.untouched(original)));
    cards.putAll(kept.of(found));
  }

  /** Reads how much of each sale that is charged back was refunded, so that its step shows it. */
  void readRefunds(RefundTotals totals) {
    List<NamedSale> chargedBack =
        open.stream()
            .filter(record -> record.stage() == Stage.CHARGEBACK && has(record.arn()))
            .map(record -> NamedSale.of(record.arn(), sales.get(record.arn()).original()))
            .toList();
    totals.read(chargedBack).forEach((sale, total) -> refunded.put(sale.arn(), total.amount()));
  }

  @Override
  public boolean has(String arn) {
    return sales.containsKey(arn);
  }

  @Override
  public void plan(Pipeline.Round round, Predicate<String> isBusy) {
    readStale(isBusy);
    Set<String> waiting = new HashSet<>();
    for (DisputeRecord record : open) {
      String arn = record.arn();
      if (isBusy.test(arn) || waiting.contains(arn)) {
        continue;
      }
      Optional<Sale> sale = Optional.ofNullable(sales.get(arn));
      Optional<CaseState> booked = sale.flatMap(one -> one.stepOf(file.name(), record.line()));
      if (booked.isPresent()) {
        CaseState shown =
            new CaseState(booked.get().step().withRecord(record), booked.get().bookedNs());
        results.put(record.line(), new Booked(shown, sale.get()));
        continue;
      }
      Judged verdict = rules.judge(record, sale, refunded.getOrDefault(arn, 0L));
      if (verdict instanceof Rejection && assumed.contains(arn)) {
        stale.add(arn);
      } else if (!add(round, verdict)) {
        return;
      }
      if (assumed.remove(arn) || verdict instanceof DisputeStep) {
        waiting.add(arn);
      }
    }
  }

  private void readStale(Predicate<String> isBusy) {
    Map<String, Original> overtaken = new HashMap<>();
    stale.stream()
        .filter(isBusy.negate())
        .forEach(arn -> overtaken.put(arn, sales.get(arn).original()));
    sales.putAll(new Sales(ledger).read(overtaken));
    stale.removeAll(overtaken.keySet());
    assumed.removeAll(overtaken.keySet());
  }

  private boolean add(Pipeline.Round round, Judged verdict) {
    if (verdict instanceof Rejection rejection) {
      return round.add(
          List.of(chains.ofRejection(rejection, file)), own -> takeRejection(rejection, own));
    }
    DisputeStep step =
        ((DisputeStep) verdict).withAttempt(attempts.getOrDefault(verdict.line(), 0));
    String arn = step.record().arn();
    List<Posting> chain =
        chains.of(
            step,
            sales.get(arn),
            Optional.ofNullable(cards.get(arn)),
            refusedCards.contains(arn),
            file);
    return round.add(chain, own -> takeStep(step, chain, own));
  }

  private void takeRejection(Rejection rejection, List<RowResult> own) {
    if (own.get(0).isCreated()) {
      results.put(rejection.line(), rejection);
    } else if (isTaken(own.get(0))) {
      isRepeated = true;
    } else {
      throw Answers.refused(own);
    }
  }

  private void takeStep(DisputeStep step, List<Posting> chain, List<RowResult> own) {
    String arn = step.record().arn();
    if (own.get(0).isCreated()) {
      // The time of the row that numbers the step, as a later read returns it.
      CaseState booked = new CaseState(step, own.get(1).timestampNs());
      sales.put(arn, sales.get(arn).with(booked));
      results.put(step.line(), new Booked(booked, sales.get(arn)));
      return;
    }
    stale.add(arn);
    if (own.stream().anyMatch(DisputeBooking::isTaken)) {
      isRepeated = true;
    } else if (Codes.isOfCardholders(chain.get(ChainResult.of(own).row()).code())) {
      // A card never stops a step.
      refusedCards.add(arn);
    } else {
      ChainOutcome.ofRefused(own)
          .byAccount(step.line(), arn, Field.ARN)
          .ifPresentOrElse(this::reject, () -> attempts.merge(step.line(), 1, Integer::sum));
    }
  }

  private void reject(Rejection rejection) {
    takeRejection(rejection, ledger.submit(List.of(chains.ofRejection(rejection, file))).join());
  }

  private static boolean isTaken(RowResult result) {
    return result.isSettled() || result.isTakenOtherwise();
  }

  @Override
  public boolean conclude() {
    if (isRepeated) {
      List<DisputeRecord> undecided =
          open.stream().filter(record -> !results.containsKey(record.line())).toList();
      Lookups.settled(ledger, undecided, record -> chains.lineId(file, record.line()))
          .forEach(this::takeDecision);
      isRepeated = false;
    }
    boolean hasResult = open.removeIf(record -> results.containsKey(record.line()));
    roundsWithoutResult = hasResult ? 0 : roundsWithoutResult + 1;
    Checks.that(roundsWithoutResult <= ROUNDS_MAX, "only the program takes the ids of disputes");
    return open.isEmpty();
  }

  /** Takes the result that another run of this file has stored; a booked line has no note. */
  private void takeDecision(DisputeRecord record, Settled line) {
    Optional<RecordRejected> rejected = RecordRejected.read(line);
    if (rejected.isPresent()) {
      results.put(record.line(), rejected.get().rejection(record.line(), record.arn()));
    } else if (!has(record.arn())) {
      // The sale was cleared after this run had searched for it.
      readOriginals(Set.of(record.arn()));
    }
    if (has(record.arn())) {
      stale.add(record.arn());
    }
  }

  @Override
  public List<Judged> results() {
    List<Booked> ofKeptCards =
        Judged.only(Booked.class, List.copyOf(results.values())).stream()
            .filter(booked -> cards.containsKey(booked.state().step().record().arn()))
            .toList();
    // From the ledger, so that a repeated file reports the same.
    Lookups.settled(ledger, ofKeptCards, booked -> chains.unbookedId(booked.state().step()))
        .forEach(
            (booked, mark) ->
                results.put(
                    booked.line(),
                    new Booked(booked.state(), booked.sale(), RecordMatched.read(mark))));
    return List.copyOf(results.values());
  }
}
