package io.tallystick.fx.bilateral.pay;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderApprovals;
import io.tallystick.fx.bilateral.desk.OrderApprovals.Stage;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.desk.PaymentRuns;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOutSchedule;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The open payables as the pay-out runner sees them. Confined to the desk's thread. */
public final class PayableOrders implements PayOutSchedule {
  private final BilateralDesk desk;
  private final BilateralBank bank;

  /** For a process with one desk. */
  public PayableOrders(BilateralDesk desk) {
    this(desk, new BankBooks());
  }

  public PayableOrders(BilateralDesk desk, BankBooks books) {
    this.desk = desk;
    this.bank = new BilateralBank(desk.rules(), () -> desk, books);
  }

  public BilateralBank bank() {
    return bank;
  }

  public MemberMoney money() {
    return bank.money(desk.ledger());
  }

  public BilateralDesk desk() {
    return desk;
  }

  public PaymentRuns runs() {
    return new PaymentRuns(desk, money());
  }

  @Override
  public List<PayOut> due() {
    return runs().unheld().stream().map(OrderSteps.Payable::payOut).toList();
  }

  @Override
  public boolean isStillDue(PayOut payOut) {
    return desk.orders()
        .find(payOut)
        .filter(one -> desk.paymentRules().atBooking(one.fixing()).isEmpty())
        .isPresent();
  }

  /**
   * A lost history may have paid the same trades in another fixing, but not before they were due.
   */
  @Override
  public Due since(PayOut payOut) {
    return desk.orders()
        .find(payOut)
        .map(
            one ->
                Due.at(
                    TimeUnit.SECONDS.toNanos(
                        desk.fixingRules().dueSince(one.fixing()).getEpochSecond())))
        .orElse(Due.at(0));
  }

  @Override
  public void end(PayOut payOut) {
    desk.orders().stop(payOut);
  }

  /** The requests whose payable was voided, written off, or settled by a debit in the meantime. */
  List<PayOut> outdated() {
    List<PayOut> requested =
        new OrderRequests(money())
            .unpaid().stream()
                .filter(
                    one -> one.stage() != OrderRequests.Stage.WITHDRAWN && !one.order().isToPayer())
                .map(one -> PayOut.of(one.order()))
                .toList();
    // After the requests, since another server may just have made both a fixing and its request.
    desk.history().catchUp();
    return requested.stream()
        .filter(
            one ->
                desk.orders().find(one).filter(payable -> payable.payOut().equals(one)).isEmpty())
        .toList();
  }

  /**
   * Orders an open payable for an operator: again after a decline, or under a new reference if its
   * order has come back or was withdrawn. A repeat writes a booked order's file again.
   */
  public PayOuts.Paid pay(FixingName name, String currency, PayOutFolders folders, String who)
      throws IOException {
    Ledger ledger = desk.ledger();
    PayOuts payOuts = new PayOuts(ledger, bank, bank.tables(ledger), folders, Booker.OPERATOR);
    OrderSteps.Payable payable = payable(name, currency);
    PayOut payOut = payable.payOut();
    if (!payable.leg().isOpen()) {
      long ordered = payable.leg().orders().paidBy(payable.leg().orders().attempt());
      if (ordered == 0) {
        throw nothingOpen(name, currency);
      }
      return payOuts.pay(payOut.withAmount(ordered), who);
    }
    if (new OrderRequests(money()).isWithdrawn(payOut.key()) || isEndedByRecovery(payOut)) {
      end(payOut);
    }
    desk.orders().renew(payOut);
    PayOut current = payable(name, currency).payOut();
    desk.orders().require(current);
    Nostro nostro =
        desk.timetable()
            .nostro(currency)
            .orElseThrow(
                () ->
                    BankError.NOSTRO_UNKNOWN.error(
                        "nostros has no account in " + currency + ": load its row again"));
    if (payOuts.isPaidByBank(current, () -> since(current))) {
      return new PayOuts.Paid(PaymentOutcome.DONE_BEFORE, Optional.empty(), Optional.empty());
    }
    OrderApprovals approvals = new OrderApprovals(desk, money());
    if (approvals.of(payable(name, currency)) == Stage.WAITING) {
      return new PayOuts.Paid(PaymentOutcome.WAITING, Optional.empty(), Optional.empty());
    }
    approvals.record(List.of(payable(name, currency)));
    return payOuts.pay(current, nostro, who);
  }

  /** Refuses a payable whose payment run an approver has declined. */
  public void requireNotDeclined(FixingName name, String currency) {
    if (new OrderApprovals(desk, money()).isDeclinedInRun(payable(name, currency))) {
      throw ProgramError.REQUEST_DECLINED.error(
          "an approver declined its payment run. To request it again, add --again");
    }
  }

  private boolean isEndedByRecovery(PayOut payOut) {
    ForgottenPayOuts forgotten = OrderBook.of(money()).forgotten().payOuts();
    return forgotten.update().isPresent()
        && forgotten.isEnded(
            new PayOutTerms(
                payOut.member(),
                payOut.currency(),
                payOut.reference(),
                payOut.amount(),
                List.of()));
  }

  private OrderSteps.Payable payable(FixingName name, String currency) {
    Fixing fixing = desk.decisions().live(name);
    return new OrderSteps.Payable(
        fixing,
        fixing.leg(currency).filter(Leg::isPayable).orElseThrow(() -> nothingOpen(name, currency)));
  }

  private static TallystickException nothingOpen(FixingName name, String currency) {
    return DeskError.NOTHING_OPEN.error("%s has no open payable in %s".formatted(name, currency));
  }
}
