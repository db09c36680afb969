package io.tallystick.nostro.payout;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.event.order.FurtherPayOutStated;
import io.tallystick.nostro.event.order.PayOutFileDue;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.treasury.EqualPayIns;
import io.tallystick.program.treasury.PossibleDuplicate;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Questions a manual pay-out that may repeat another under a new reference: one with the same
 * member, currency and amount that was booked in the last four days, is requested, or is due.
 */
public final class EqualPayOuts {

  private final Ledger ledger;
  private final BankProgram program;
  private final MemberMoney money;
  private final OrderRequests requests;

  public EqualPayOuts(Ledger ledger, BankProgram program) {
    this.ledger = ledger;
    this.program = program;
    this.money = program.money(ledger);
    this.requests = new OrderRequests(money);
  }

  /**
   * Precedes a manual pay-out. The repeat of one that is booked, requested or due always passes.
   *
   * @param due the program's current automatic pay-outs; those that have ended may be among them
   * @param isFurther whether the operator has stated that an equal pay-out is no duplicate
   * @throws TallystickException {@code possible_duplicate}
   */
  public void check(PayOut payOut, List<PayOut> due, boolean isFurther) {
    // Requests before bookings, so that one which is booked meanwhile is not missed.
    Set<PayOut> open = new LinkedHashSet<>(due);
    for (Unpaid one : requests.standing()) {
      if (one.isLive()) {
        open.add(PayOut.of(one.order()));
      } else {
        open.remove(PayOut.of(one.order()));
      }
    }
    if (open.contains(payOut) || due.contains(payOut) || hasEnded(payOut)) {
      return;
    }
    open.removeIf(one -> !isEqual(one, payOut) || hasEnded(one));
    Set<PayOut> equal = new LinkedHashSet<>(recentlyBooked());
    equal.addAll(open);
    equal.removeIf(one -> !isEqual(one, payOut) || hasFailed(one));
    if (equal.isEmpty()) {
      return;
    }
    PossibleDuplicate doubt = PossibleDuplicate.of(equal.stream().map(PayOut::reference));
    if (!isFurther) {
      throw doubt.refusal(money.text(payOut.amount(), payOut.currency()), payOut.member());
    }
    record(payOut, new FurtherPayOutStated(doubt.equal()));
  }

  private static boolean isEqual(PayOut other, PayOut payOut) {
    return other.member().equals(payOut.member())
        && other.currency().equals(payOut.currency())
        && other.amount() == payOut.amount()
        && !other.reference().equals(payOut.reference());
  }

  private boolean hasEnded(PayOut payOut) {
    // An order, an advice and a withdrawal all take this id, except for advices up to 0.6.
    return ledger.find(money.ids().state(payOut.key(), 1)).isPresent()
        || program.booking(ledger, payOut).isPresent();
  }

  /** A new reference is the way to make such a pay-out again. */
  private boolean hasFailed(PayOut payOut) {
    return OrderBook.of(money)
        .find(payOut.key())
        .filter(order -> order.state().isMoneyBack() && !order.progress().isRefundInDoubt())
        .isPresent();
  }

  private List<PayOut> recentlyBooked() {
    List<PayOut> booked = new ArrayList<>();
    // Card clearing and the currency desk may share control.
    String debited = money.none().debit();
    long nowNs = ledger.newestNs();
    ledger.transfersOf(
        Ops.CONTROL,
        Math.max(0, nowNs - EqualPayIns.RECENT.toNanos()),
        nowNs,
        row -> {
          if (row.movement().debit().equals(debited)) {
            PayOutFileDue.read(row).ifPresent(due -> booked.add(due.payOut()));
          }
        });
    return booked;
  }

  private void record(PayOut payOut, FurtherPayOutStated stated) {
    Id id = FurtherPayOutStated.id(money.ids(), payOut);
    if (ledger.find(id).isEmpty()) {
      Posting row = Posting.of(id, stated.code(), money.none()).with(stated.note());
      Approvals.record(money, row, "the record of a further pay-out");
    }
  }
}
