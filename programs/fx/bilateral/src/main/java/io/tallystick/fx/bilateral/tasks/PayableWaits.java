package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.RunBook;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderApprovals;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.desk.RecoveryHolds;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why open payables are not ordered. It reads the orders and the cash once. */
public final class PayableWaits {
  private final BilateralDesk desk;
  private final MemberMoney money;
  private final PaymentRules rules;
  private final RecoveryHolds recovery;
  private final OrderApprovals approvals;
  private final Outlook outlook;

  public PayableWaits(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.money = money;
    this.outlook = new Outlook(desk, money);
    this.rules = outlook.rules();
    this.recovery = new RecoveryHolds(desk, money);
    this.approvals = outlook.approvals();
  }

  public Outlook outlook() {
    return outlook;
  }

  MemberMoney money() {
    return money;
  }

  /** All that keeps an open payable from the bank, or will, most basic first. */
  public List<Wait> of(OrderSteps.Payable payable) {
    Optional<Wait> first = rules.beforeRequest(payable.fixing(), payable.leg());
    if (first.isPresent()) {
      return List.of(first.get());
    }
    Optional<Wait> held = recovery.of(payable);
    Optional<Wait> missing = instruction(payable.payOut());
    return Stream.of(
            held,
            missing,
            outlook.of(payable).cash(),
            approval(payable, held.isEmpty() && missing.isEmpty()),
            outlook.of(payable).risk(),
            rules.untilLeaving(payable.fixing(), payable.leg().currency()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether the payable joins a run of the currency's schedule, as a matter of routine. */
  public boolean awaitsScheduledRun(OrderSteps.Payable payable) {
    return !desk.timetable().ownBank().paymentTimes().get(payable.leg().currency()).runs().isEmpty()
        && approvals.of(payable) == OrderApprovals.Stage.UNREQUESTED
        && of(payable).stream()
            .map(Wait::reason)
            .allMatch(
                reason ->
                    reason == Wait.Reason.ORDER_SCHEDULED
                        || (reason != Wait.Reason.PAYMENTS_STOPPED
                            && StopTasks.REASONS.contains(reason)));
  }

  private Optional<Wait> instruction(PayOut payOut) {
    return desk.timetable().banks().findInstruction(payOut.member(), payOut.currency()).isPresent()
        ? Optional.empty()
        : Wait.of(
            Wait.Reason.SETTLEMENT_INSTRUCTION_MISSING,
            "the table settlement-instructions has no row for %s in %s",
            payOut.member(),
            payOut.currency());
  }

  private Optional<Wait> approval(OrderSteps.Payable payable, boolean canBeRequested) {
    String order = payable.payOut().reference();
    return switch (approvals.of(payable)) {
      case UNREQUESTED -> canBeRequested ? unrequested(payable) : Optional.empty();
      case WAITING ->
          Wait.of(Wait.Reason.AWAITING_APPROVAL, "the order %s waits for a second person", order);
      case DECLINED ->
          Wait.of(
              Wait.Reason.REQUEST_DECLINED,
              "the order %s was left out of its run or declined, or its request has expired or was not signed",
              order);
      case WITHDRAWN -> Wait.of(Wait.Reason.ORDER_ENDED, "the order %s was withdrawn", order);
      case APPROVED -> Optional.empty();
    };
  }

  /** Empty if a payment run will take it in time, as a matter of routine. */
  private Optional<Wait> unrequested(OrderSteps.Payable payable) {
    String currency = payable.leg().currency();
    Optional<RunBook.Run> waiting = approvals.waitingRun(currency, payable.fixing().valueDate());
    if (waiting.isPresent()) {
      return Wait.of(
          Wait.Reason.NOT_REQUESTED,
          "it is not in the payment run %s, which has to be approved or declined first",
          waiting.get().terms().name());
    }
    if (approvals.wasRequested(payable)) {
      return Wait.of(
          Wait.Reason.NOT_REQUESTED, "its order has changed, and needs a new payment run");
    }
    Instant deadline = desk.timetable().deadline(payable.fixing(), currency);
    return desk.timetable()
        .ownBank()
        .paymentTimes()
        .get(currency)
        .nextRun(desk.clock().instant())
        .filter(next -> !next.isBefore(deadline))
        .flatMap(
            next ->
                Wait.of(
                    Wait.Reason.NOT_REQUESTED, "no further payment run is set before its cut-off"));
  }
}
