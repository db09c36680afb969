package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenOrders;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayOutTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the payables that the bank may have paid in a history that a recovery has lost. */
public final class RecoveryHolds {
  private final BilateralDesk desk;
  private final boolean holdsAll;
  private final ForgottenOrders forgotten;
  private final Set<String> undecided = new HashSet<>();

  public RecoveryHolds(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.holdsAll = desk.ledger().holdsPayOuts();
    this.forgotten = OrderBook.of(money).forgotten();
    if (forgotten.payOuts().read().isPresent()) {
      forgotten
          .payOuts()
          .undecided()
          .forEach(one -> undecided.add(one.terms().member() + '/' + one.terms().currency()));
    }
  }

  public Optional<Wait> of(Payable payable) {
    if (holdsAll) {
      return Optional.of(
          new Wait(
              Wait.Reason.PAY_OUTS_HELD,
              "a recovery has stopped all payments until pay-out resume"));
    }
    return forgotten.payOuts().wasRestored()
        ? doubt(payable).map(text -> new Wait(Wait.Reason.PAY_OUT_UNDECIDED, text))
        : Optional.empty();
  }

  private Optional<String> doubt(Payable payable) {
    PayOut payOut = payable.payOut();
    if (undecided.contains(payOut.member() + '/' + payOut.currency())) {
      return Optional.of(
          "the bank may have paid "
              + payOut.member()
              + " before a recovery: see fx bank reconcile");
    }
    try {
      forgotten.requireDebitsAssigned(
          new PayOutTerms(
              payOut.member(), payOut.currency(), payOut.reference(), payOut.amount(), List.of()),
          desk.orders().quotes(payable),
          desk.timetable().banks());
      return Optional.empty();
    } catch (TallystickException e) {
      if (!e.is(ProgramError.PAY_OUT_UNDECIDED)) {
        throw e;
      }
      return Optional.of(e.getMessage());
    }
  }
}
