package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.clearing.booking.BookingState.Principal;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.Sales;
import io.tallystick.cards.clearing.refund.RefundBook;
import io.tallystick.cards.clearing.refund.RefundMarks;
import io.tallystick.cards.clearing.refund.RefundReads;
import io.tallystick.cards.clearing.refund.RefundRules;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Books the refunds, or the reversals, that {@link RefundRules} concern. Not thread-safe.
 *
 * <p>Hundreds of records settle as one chain, with their sales' new totals and their rejections. It
 * begins with the acquirer's next turn, whose number is read before everything else. So it settles
 * only if no other refund, reversal or pay-out of the acquirer was judged since, and is otherwise
 * judged again.
 */
final class RefundBooking {
  /** With the longest notes, the rows of this many records fit into a request. */
  static final int TOGETHER_MAX = 750;

  /** Each further round means that another program has taken a turn, or a record was dealt with. */
  private static final int ROUNDS_MAX = 4 * TOGETHER_MAX;

  private final Ledger ledger;
  private final TakenFile file;
  private final Clearing rules;
  private final CardSides sides;
  private final RefundReads reads;
  private final RefundMarks marks;
  private final NumberedTransfers turns;
  private final Ids ids = new Ids();

  /** By line, the refusals of members' accounts, which the next chain stores. */
  private final Map<Integer, Rejection> refusals = new HashMap<>();

  /** The ledger's time when credits were last read, in nanoseconds since 1970. */
  private long nowNs;

  /** The rows of a record, from their index in the chain on. */
  private record Planned(
      Booking booking, int from, List<Posting> rows, Optional<Rejection> rejection) {}

  RefundBooking(Ledger ledger, TakenFile file, Clearing rules, CardSides sides, RefundReads reads) {
    this.ledger = ledger;
    this.file = file;
    this.rules = rules;
    this.sides = sides;
    this.reads = reads;
    this.marks = new RefundMarks(file);
    this.turns =
        NumberedTransfers.ofAnyCode(ledger, number -> ids.refundTurn(file.member(), number));
  }

  /** Whether a record has a limit, or presents an original credit. */
  static boolean concerns(Booking booking, RefundRules limits) {
    return limits.concern(booking.record())
        || (!booking.record().kind().isDebit() && booking.card() instanceof RoutedSale);
  }

  /**
   * Books or rejects each record, and returns the results.
   *
   * @param bookings at most {@link #TOGETHER_MAX}; either all or none are reversals
   */
  List<Judged> book(List<Booking> bookings) throws IOException {
    sides.findCards(bookings);
    sides.findReversedCards(bookings);
    for (int round = 0; !open(bookings).isEmpty(); round++) {
      Checks.that(round < ROUNDS_MAX, "only the program takes the ids of refunds");
      int turn = turns.last().number() + 1;
      Lookups.settled(ledger, open(bookings), one -> marks.lineId(one.line()))
          .forEach((one, line) -> one.reject(one.storedRejection(line).orElseThrow()));
      readCleared(open(bookings));
      if (!open(bookings).isEmpty()) {
        readCredits(open(bookings));
        submit(turn, open(bookings));
      }
    }
    refusals.clear();
    if (!file.hasFirstRules()) {
      findOpenCases(bookings);
    }
    return Booking.results(ledger, bookings);
  }

  /** Reversals of sales are last, since those of refunds may permit them. */
  private static List<Booking> open(List<Booking> bookings) {
    return bookings.stream()
        .filter(Booking::isOpen)
        .sorted(Comparator.comparing(one -> one.record().kind().isDebit()))
        .toList();
  }

  /** A record that has cleared stays cleared, whatever the rules say of it now. */
  private void readCleared(List<Booking> bookings) {
    boolean areReversals = bookings.stream().anyMatch(one -> one.record().reversal());
    Map<String, Originals.Slot> slots =
        new Originals(ledger)
            .slots(bookings.stream().map(one -> one.record().keyArn()).toList(), areReversals);
    for (Booking one : bookings) {
      Originals.Slot slot = slots.get(one.record().keyArn());
      one.moveTo(one.open().withAttempt(slot.attempt()));
      Optional<Settled> principal = slot.cleared().map(Original::principal);
      if (principal.filter(row -> row.data().equals(file.userData(one.line()))).isPresent()) {
        clear(one, principal.get().timestampNs(), true);
      } else if (principal.isPresent()) {
        one.reject(one.duplicate());
      } else if (slot.isDisputed()) {
        one.reject(
            Rejection.of(
                one.record(),
                Field.ARN,
                ClearingError.DISPUTED,
                "a disputed sale cannot be reversed"));
      }
    }
  }

  private void readCredits(List<Booking> bookings) {
    if (Booking.readRoutes(ledger, bookings)) {
      nowNs = ledger.newestNs();
    }
  }

  private void submit(int turn, List<Booking> bookings) throws IOException {
    RefundBook book =
        reads.book(
            bookings.stream().map(one -> one.transfers).toList(),
            bookings.stream()
                .filter(one -> one.card() instanceof CardSide.Unmatched)
                .map(one -> one.transfers)
                .toList());
    List<Posting> chain = new ArrayList<>(List.of(marks.turn(turn)));
    List<Planned> plan = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    Set<RouteKey> stepped = new HashSet<>();
    for (Booking one : bookings) {
      // The next round finds that it is a duplicate, or reads what is left of its credit.
      if (!taken.contains(one.record().keyArn())
          && !(one.card() instanceof RoutedSale credit && !stepped.add(credit.key()))) {
        Optional<Rejection> rejection =
            Optional.ofNullable(refusals.get(one.line())).or(() -> judge(one, book));
        List<Posting> rows = rejection.map(marks::of).map(List::of).orElseGet(() -> rows(one));
        plan.add(new Planned(one, chain.size(), rows, rejection));
        chain.addAll(rows);
        if (rejection.isEmpty()) {
          taken.add(one.record().keyArn());
        }
      }
    }
    chain.addAll(book.totals(ids));
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    if (results.get(0).isCreated()) {
      for (Planned one : plan) {
        one.rejection()
            .ifPresentOrElse(
                one.booking()::reject,
                () -> clear(one.booking(), results.get(one.from()).timestampNs(), false));
      }
    } else if (turns.last().number() < turn) {
      refused(plan, results);
    }
  }

  private Optional<Rejection> judge(Booking booking, RefundBook book) {
    if (!(booking.card() instanceof RoutedSale side)) {
      return book.add(booking.transfers, RefundBook.Credit.NONE);
    }
    Optional<Rejection> excess = RoutedCredit.refuse(side);
    if (excess.isPresent()) {
      return excess;
    }
    RefundBook.Credit credit = RoutedCredit.of(side);
    return rules
        .refuseRefund(booking.record(), booking.transfers.issuer())
        .filter(rejection -> !credit.covers())
        .or(() -> book.add(booking.transfers, credit));
  }

  private List<Posting> rows(Booking booking) {
    List<Posting> rows =
        new ArrayList<>(booking.transfers.postings(file, ids, booking.open().attempt()));
    rows.addAll(
        booking.card() instanceof RoutedSale credit
            ? credit.rows(nowNs, ledger::publicId, ids).rows()
            : onCard(booking).rows());
    return rows;
  }

  private RecordRows onCard(Booking booking) {
    return booking.card().unmatched(booking.record(), ids);
  }

  private void clear(Booking booking, long timestampNs, boolean isRepeat) {
    Posting first = booking.transfers.postings(file, ids, booking.open().attempt()).get(0);
    Principal principal = new Principal(first.id(), timestampNs, isRepeat);
    booking.moveTo(booking.open().cleared(principal, onCard(booking).note()));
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
    Booking booking = broken.booking();
    if (cause.row() >= broken.from() + RecordTransfers.LEGS) {
      Posting row = broken.rows().get(cause.row() - broken.from());
      booking.moveCardTo(booking.card().refused(row, cause.result()));
      return;
    }
    ChainOutcome outcome = ChainOutcome.of(List.of(cause.result()));
    // Otherwise the next round reads what has taken the id.
    if (outcome == ChainOutcome.DUPLICATE && ledger.find(broken.rows().get(0).id()).isEmpty()) {
      booking.reject(booking.duplicate());
    }
    for (Planned other : plan) {
      Booking one = other.booking();
      if (other.equals(broken)
          || (outcome == ChainOutcome.ACCOUNT_CLOSED
              && hasSameAccounts(one.transfers, booking.transfers))) {
        one.rejectionBy(outcome).ifPresent(refusal -> refusals.put(one.line(), refusal));
      }
    }
  }

  private static boolean hasSameAccounts(RecordTransfers one, RecordTransfers other) {
    return one.issuer().equals(other.issuer())
        && one.principal().ledger().equals(other.principal().ledger());
  }

  /** Later steps do not count, so every run of the file reports the same cases. */
  private void findOpenCases(List<Booking> bookings) {
    List<Booking> refunds =
        bookings.stream()
            .filter(
                one ->
                    one.state() instanceof BookingState.Cleared
                        && !one.record().reversal()
                        && !one.record().originalArn().isEmpty())
            .toList();
    Map<String, List<CaseState>> steps =
        new Sales(ledger)
            .steps(refunds.stream().map(one -> one.record().originalArn()).distinct().toList());
    for (Booking refund : refunds) {
      Map<String, CaseState> cases = new LinkedHashMap<>();
      steps.getOrDefault(refund.record().originalArn(), List.of()).stream()
          .filter(one -> one.bookedNs() < refund.cleared().principal().timestampNs())
          .forEach(one -> cases.put(one.step().record().reference(), one));
      List<DisputeStep> open =
          cases.values().stream()
              .filter(state -> state.isOpen(CaseState.day(file.taken())))
              .map(CaseState::step)
              .toList();
      refund.moveTo(refund.cleared().withOpenCases(open));
    }
  }
}
