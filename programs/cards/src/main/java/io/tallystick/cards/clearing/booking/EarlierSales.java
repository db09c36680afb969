package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.clearing.booking.BookingState.Principal;
import io.tallystick.cards.clearing.refund.RefundMarks;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Books the sales that a suspended issuer's own host had approved before the suspension, in one
 * currency. Only the acquirer says so, so they clear as far as the {@link SecuredDebts} leave room.
 * Not thread-safe.
 *
 * <p>Hundreds of sales settle as one chain. It begins with the issuer's next turn, which is read
 * before everything else and stores the total so far. So the chain settles only if no other file or
 * program has used the collateral since, and is otherwise judged again.
 */
final class EarlierSales {
  /** Each further round means that another program has taken a turn, or a record was dealt with. */
  private static final int ROUNDS_MAX = 4 * PresentmentBooking.TOGETHER_MAX;

  private static final int ROWS_PER_SALE = RecordTransfers.LEGS + 1;
  private static final SaleExempted EARLIER = new SaleExempted(SaleExempted.Basis.EARLIER);

  private final Ledger ledger;
  private final OpenWindows windows;
  private final TakenFile file;
  private final Key key;
  private final NumberedTransfers turns;
  private final Ids ids = new Ids();

  /**
   * @param suspendedNs when the suspension began, in nanoseconds since 1970
   */
  record Key(String issuer, long suspendedNs, String currency) {}

  EarlierSales(Ledger ledger, OpenWindows windows, TakenFile file, Key key) {
    this.ledger = ledger;
    this.windows = windows;
    this.file = file;
    this.key = key;
    this.turns = new NumberedTransfers(ledger, this::turnId);
  }

  private Id turnId(int number) {
    return ids.of(
        "earlier-sales/"
            + key.issuer()
            + '/'
            + key.suspendedNs()
            + '/'
            + key.currency()
            + '/'
            + number);
  }

  /** Clears those that fit, in their order. The others remain open. */
  void book(List<Booking> sales) {
    List<Booking> open = new ArrayList<>(sales);
    for (int round = 0; !open.isEmpty(); round++) {
      Checks.that(round < ROUNDS_MAX, "only the program takes the ids of earlier sales");
      NumberedTransfers.Numbered last = turns.last();
      long cleared = last.number() == 0 ? 0 : last.transfer().data().data64();
      long room = SecuredDebts.read(ledger, windows, key.issuer(), key.currency()).room(cleared);
      removeDecided(open);
      List<Booking> fitting = fitting(open, room);
      if (fitting.isEmpty()) {
        return;
      }
      submit(last.number() + 1, cleared, fitting);
      open.removeIf(sale -> !sale.isClearable());
    }
  }

  /** Removes the sales whose line has a result, and those whose ARN has cleared. */
  private void removeDecided(List<Booking> sales) {
    sales.removeAll(
        Lookups.settled(ledger, sales, sale -> SaleExempted.id(file.name(), sale.line(), ids))
            .keySet());
    Map<String, Originals.Slot> slots =
        new Originals(ledger)
            .slots(
                sales.stream().map(sale -> sale.record().arn()).toList(), /* ofReversals= */ false);
    sales.removeIf(sale -> slots.get(sale.record().arn()).cleared().isPresent());
    for (Booking sale : sales) {
      sale.moveTo(sale.open().withAttempt(slots.get(sale.record().arn()).attempt()));
    }
  }

  private static List<Booking> fitting(List<Booking> sales, long room) {
    List<Booking> fitting = new ArrayList<>();
    Set<String> arns = new HashSet<>();
    long left = room;
    for (Booking sale : sales) {
      if (fitting.size() < RefundBooking.TOGETHER_MAX
          && debit(sale) <= left
          && arns.add(sale.record().arn())) {
        fitting.add(sale);
        left -= debit(sale);
      }
    }
    return fitting;
  }

  /** The amount, with the interchange if the issuer pays that too. */
  private static long debit(Booking sale) {
    return sale.record().amount() + Math.max(0, sale.transfers.feeOfSender());
  }

  private void submit(int turn, long cleared, List<Booking> sales) {
    long total = cleared + sales.stream().mapToLong(EarlierSales::debit).sum();
    List<Posting> chain = new ArrayList<>();
    chain.add(RefundMarks.mark(turnId(turn)).with(new UserData(Id.ZERO, total, 0)));
    for (Booking sale : sales) {
      chain.addAll(sale.transfers.postings(file, ids, sale.open().attempt()));
      chain.add(EARLIER.posting(file.name(), sale.line(), ids));
    }
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    if (results.get(0).isCreated()) {
      int row = 1;
      for (Booking sale : sales) {
        Principal principal =
            new Principal(
                chain.get(row).id(), results.get(row).timestampNs(), /* isRepeat= */ false);
        RecordMatched note = RecordMatched.unmatched(sale.record());
        sale.moveTo(sale.clearable().exempt(EARLIER).cleared(principal, note));
        row += ROWS_PER_SALE;
      }
    } else if (turns.last().number() < turn) {
      refused(sales, results);
    }
  }

  /** Learns from the row that broke a chain, so that the next round can do without it. */
  private static void refused(List<Booking> sales, List<RowResult> results) {
    ChainResult cause = ChainResult.of(results);
    if (cause.row() == 0) {
      throw Answers.refused(results);
    }
    Booking broken = sales.get((cause.row() - 1) / ROWS_PER_SALE);
    ChainOutcome outcome = ChainOutcome.of(List.of(cause.result()));
    switch (outcome) {
      case DUPLICATE -> requireApproval(broken, Optional.of(broken.duplicate()));
      // All of them move money between the same two positions.
      case ACCOUNT_CLOSED ->
          sales.forEach(sale -> requireApproval(sale, sale.rejectionBy(outcome)));
      default -> requireApproval(broken, broken.rejectionBy(outcome));
    }
  }

  /** {@link PresentmentBooking} then stores the rejection under the id of the sale's line. */
  private static void requireApproval(Booking sale, Optional<Rejection> rejection) {
    rejection.ifPresent(reason -> sale.moveTo(sale.clearable().unlessApproved(reason)));
  }
}
