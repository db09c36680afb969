package io.tallystick.cards.clearing;

import io.tallystick.base.Checks;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.KeptCards;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.card.RecordRows;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.Sales;
import io.tallystick.cards.file.Field;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.ledger.Answers;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.ChainOutcome;
import io.tallystick.cards.presentment.Decision;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.presentment.Originals;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.cards.refund.RefundBook;
import io.tallystick.cards.refund.RefundMarks;
import io.tallystick.cards.refund.RefundReads;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Books the refunds, or the reversals, that {@link RefundRules} concern. Not thread-safe.
 *
 * <p>Hundreds of records settle as one chain, with their sales' new totals and their rejections. It
 * begins with the acquirer's next turn, whose number is read before everything else. So it settles
 * only if no other refund, reversal or pay-out of the acquirer was judged since, and is otherwise
 * judged again.
 */
final class RefundSender {
  /** With the longest notes, the rows of this many records fit into a request. */
  static final int TOGETHER_MAX = 750;

  /** Each further round means that another program has taken a turn, or a record was dealt with. */
  private static final int ROUNDS_MAX = 4 * TOGETHER_MAX;

  private final Ledger ledger;
  private final TakenFile file;
  private final KeptCards kept;
  private final RefundReads reads;
  private final ClearedRecords cleared;
  private final RefundMarks marks;
  private final NumberedTransfers turns;
  private final Ids ids = new Ids();

  /** A record, and what is known of it. */
  private static final class Item {
    final RecordTransfers refund;
    int attempt;
    boolean isOfKeptCard;
    Optional<CardAccounts> card = Optional.empty();

    /** Whether the ledger has refused its rows on the card. */
    boolean isUnbooked;

    /** Whether the next chain stores that. */
    boolean mustMark;

    boolean wasCleared;

    /** In nanoseconds since 1970; empty unless the record has cleared. */
    OptionalLong clearedNs = OptionalLong.empty();

    /** A refusal of its accounts, which the next chain stores. */
    Optional<Rejection> refusal = Optional.empty();

    /** Empty while the record is undecided. */
    Optional<Outcome> outcome = Optional.empty();

    Item(RecordTransfers refund) {
      this.refund = refund;
    }

    Presentment record() {
      return refund.presentment();
    }

    /** The ARN from which its ids derive. */
    String arn() {
      return record().reversal() ? record().reversedArn() : record().arn();
    }
  }

  /** Passes on the result of a record. */
  private interface Outcome {
    void report(ChainSender results) throws IOException;
  }

  /** The rows of a record, from their index in the chain on. */
  private record Planned(Item item, int from, List<Posting> rows, Optional<Rejection> rejection) {}

  RefundSender(
      Ledger ledger, TakenFile file, KeptCards kept, RefundReads reads, ClearedRecords cleared) {
    this.ledger = ledger;
    this.file = file;
    this.kept = kept;
    this.reads = reads;
    this.cleared = cleared;
    this.marks = new RefundMarks(file);
    this.turns =
        new NumberedTransfers(ledger, number -> RefundMarks.turnId(file.member(), number, ids));
  }

  /**
   * Books or rejects each record.
   *
   * @param refunds at most {@link #TOGETHER_MAX}; either all or none are reversals
   */
  void send(List<RecordTransfers> refunds, ChainSender results) throws IOException {
    List<Item> items = withCards(refunds);
    for (int round = 0; !undecided(items).isEmpty(); round++) {
      Checks.that(round < ROUNDS_MAX, "only the program takes the ids of refunds");
      int turn = turns.last().number() + 1;
      readRejections(undecided(items));
      readCleared(undecided(items));
      if (!undecided(items).isEmpty()) {
        book(turn, undecided(items));
      }
    }
    readUnbooked(items.stream().filter(item -> item.isOfKeptCard && item.wasCleared).toList());
    for (Item item : items) {
      item.outcome.orElseThrow().report(results);
    }
    if (!file.hasFirstRules()) {
      reportDisputed(items);
    }
  }

  /** Later steps do not count, so every run of the file reports the same cases. */
  private void reportDisputed(List<Item> items) throws IOException {
    List<Item> refunds =
        items.stream()
            .filter(
                item ->
                    item.clearedNs.isPresent()
                        && !item.record().reversal()
                        && !item.record().originalArn().isEmpty())
            .toList();
    Map<String, List<CaseState>> steps =
        new Sales(ledger)
            .steps(refunds.stream().map(item -> item.record().originalArn()).distinct().toList());
    for (Item refund : refunds) {
      Map<String, CaseState> cases = new LinkedHashMap<>();
      steps.getOrDefault(refund.record().originalArn(), List.of()).stream()
          .filter(one -> one.bookedNs() < refund.clearedNs.getAsLong())
          .forEach(one -> cases.put(one.step().record().reference(), one));
      for (CaseState state : cases.values()) {
        if (state.isOpen(CaseState.day(file.taken()))) {
          cleared.refundedInDispute(refund.record(), state.step());
        }
      }
    }
  }

  /** Reversals of sales are last, since those of refunds may permit them. */
  private static List<Item> undecided(List<Item> items) {
    return items.stream()
        .filter(item -> item.outcome.isEmpty())
        .sorted(Comparator.comparing(item -> item.record().kind().isDebit()))
        .toList();
  }

  private void readUnbooked(List<Item> items) {
    Iterator<Lookup> found =
        ledger
            .findAll(items.stream().map(item -> RecordRows.unbookedId(item.record(), ids)).toList())
            .iterator();
    for (Item item : items) {
      item.isUnbooked = found.next().transfer().isPresent();
    }
  }

  private List<Item> withCards(List<RecordTransfers> refunds) {
    Map<Integer, Item> items = new LinkedHashMap<>();
    refunds.forEach(refund -> items.put(refund.presentment().line(), new Item(refund)));
    List<KeptCards.OnCard> onCards = kept.waiting(refunds);
    Set<CardAccounts> existing =
        kept.existing(
            onCards.stream().map(one -> one.accounts()).filter(Objects::nonNull).toList());
    for (KeptCards.OnCard one : onCards) {
      Item item = items.get(one.transfers().presentment().line());
      item.isOfKeptCard = true;
      item.card = Optional.ofNullable(one.accounts()).filter(existing::contains);
    }
    return List.copyOf(items.values());
  }

  private void readRejections(List<Item> items) {
    List<Id> wanted = items.stream().map(item -> marks.lineId(item.record().line())).toList();
    Iterator<Lookup> found = ledger.findAll(wanted).iterator();
    for (Item item : items) {
      found
          .next()
          .transfer()
          .ifPresent(stored -> reject(item, RefundMarks.rejection(item.record(), stored)));
    }
  }

  /** A record that has cleared stays cleared, whatever the rules say of it now. */
  private void readCleared(List<Item> items) {
    boolean areReversals = items.stream().anyMatch(item -> item.record().reversal());
    Map<String, Originals.Slot> slots =
        new Originals(ledger).slots(items.stream().map(Item::arn).toList(), areReversals);
    for (Item item : items) {
      Originals.Slot slot = slots.get(item.arn());
      item.attempt = slot.attempt();
      Optional<Settled> principal = slot.cleared().map(Original::principal);
      if (principal
          .filter(one -> one.data().equals(file.userData(item.record().line())))
          .isPresent()) {
        item.wasCleared = true;
        long timestampNs = principal.get().timestampNs();
        accept(item, new RowResult(RowResult.EXISTS, timestampNs, Transfer.NO_AMOUNT, ""));
      } else if (principal.isPresent()) {
        reject(item, ChainSender.duplicate(item.record()));
      } else if (slot.isDisputed()) {
        reject(
            item,
            Rejection.of(
                item.record(), Field.ARN, "disputed", "a disputed sale cannot be reversed"));
      }
    }
  }

  private void book(int turn, List<Item> items) throws IOException {
    RefundBook book =
        reads.book(
            items.stream().map(item -> item.refund).toList(),
            items.stream().filter(item -> item.card.isPresent()).map(item -> item.refund).toList());
    List<Posting> chain = new ArrayList<>(List.of(marks.turn(turn)));
    List<Planned> plan = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (Item item : items) {
      // The next round finds that it is a duplicate.
      if (!taken.contains(item.arn())) {
        Optional<Rejection> rejection = item.refusal.or(() -> book.add(item.refund));
        List<Posting> rows = rejection.map(marks::of).map(List::of).orElseGet(() -> rows(item));
        plan.add(new Planned(item, chain.size(), rows, rejection));
        chain.addAll(rows);
        if (rejection.isEmpty()) {
          taken.add(item.arn());
        }
      }
    }
    chain.addAll(book.totals(ids));
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    if (results.get(0).isCreated()) {
      for (Planned one : plan) {
        one.rejection()
            .ifPresentOrElse(
                rejection -> reject(one.item(), rejection),
                () -> accept(one.item(), results.get(one.from())));
      }
    } else if (turns.last().number() < turn) {
      refused(plan, results);
    }
  }

  private List<Posting> rows(Item item) {
    List<Posting> rows = new ArrayList<>(item.refund.postings(file, ids, item.attempt));
    item.card.ifPresent(card -> rows.addAll(RecordRows.unmatched(item.record(), card, ids).rows()));
    if (item.mustMark) {
      rows.addAll(RecordRows.unbooked(item.record(), ids).rows());
    }
    return rows;
  }

  /** Learns from the row that broke a chain, so that the next round can do without it. */
  private void refused(List<Planned> plan, List<RowResult> results) {
    ChainResult cause = ChainResult.of(results);
    Planned broken =
        plan.stream()
            .filter(one -> one.rejection().isEmpty())
            .filter(
                one -> cause.row() >= one.from() && cause.row() < one.from() + one.rows().size())
            .findFirst()
            .orElseThrow(() -> Answers.refused(results));
    Item item = broken.item();
    if (cause.row() >= broken.from() + RecordTransfers.LEGS) {
      // A card never stops a record, nor does the mark that replaces its rows.
      item.isUnbooked = true;
      item.mustMark = item.card.isPresent();
      item.card = Optional.empty();
      return;
    }
    switch (ChainOutcome.of(cause.result(), cause.result())) {
      case CLEARED, NEXT_ATTEMPT -> {}
      case DUPLICATE -> {
        // Otherwise the next round reads what has taken the id.
        if (ledger.find(broken.rows().get(0).id()).isEmpty()) {
          reject(item, ChainSender.duplicate(item.record()));
        }
      }
      case ACCOUNT_FULL -> item.refusal = Optional.of(ChainSender.accountFull(item.record()));
      case ACCOUNT_CLOSED ->
          plan.stream()
              .map(Planned::item)
              .filter(other -> hasSameAccounts(other.refund, item.refund))
              .forEach(
                  other -> other.refusal = Optional.of(ChainSender.accountClosed(other.record())));
      case ACCOUNT_MISSING -> throw Answers.accountsMissing();
    }
  }

  private static boolean hasSameAccounts(RecordTransfers one, RecordTransfers other) {
    return one.issuer().equals(other.issuer())
        && one.principal().ledger().equals(other.principal().ledger());
  }

  private void accept(Item item, RowResult result) {
    item.clearedNs = OptionalLong.of(result.timestampNs());
    item.outcome =
        Optional.of(results -> results.add(new Decision(item.refund, null), done(item, result)));
  }

  private ChainSender.Done done(Item item, RowResult result) {
    PresentmentNote note =
        item.isUnbooked
            ? PresentmentNote.unbooked(item.record())
            : PresentmentNote.unmatched(item.record());
    return new ChainSender.Done(
        ChainOutcome.CLEARED,
        item.refund.postings(file, ids, item.attempt).get(0),
        result,
        item.isOfKeptCard ? note : null);
  }

  private static void reject(Item item, Rejection rejection) {
    item.outcome = Optional.of(results -> results.add(Decision.of(rejection)));
  }
}
