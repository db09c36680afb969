package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderEvent;
import io.tallystick.nostro.order.OrderEvent.Kind;
import io.tallystick.nostro.order.OrderRules;
import io.tallystick.nostro.order.OrderRules.Effect;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends orders that the bank's messages leave open. A second person approves each decision. It takes
 * the order's next step, so it fails if the bank reports something before the approval.
 */
public final class OrderDecisions {
  private final MemberMoney money;

  public OrderDecisions(MemberMoney money) {
    this.money = money;
  }

  /** States that the bank will not pay an order that it has not debited, and refunds it. */
  public PaymentOutcome reject(Placed order, String who) {
    return order.state() == OrderState.REJECTED
        ? PaymentOutcome.DONE_BEFORE
        : decide(order, Kind.REJECT, "rejected by " + who, List.of());
  }

  /**
   * States that a debited order was paid for good. That closes its open recall, and takes back a
   * refund that the bank never credited.
   */
  public PaymentOutcome confirm(Placed order, String who) {
    String why = "confirmed by " + who;
    List<Posting> closing = Recalls.approved(money).closing(order, why);
    PaymentOutcome outcome =
        order.state() == OrderState.EXECUTED
            ? close(order, closing)
            : decide(order, Kind.CONFIRM, why, closing);
    money.debts().collect(List.of(order.order().payee().member()));
    return outcome;
  }

  private PaymentOutcome close(Placed order, List<Posting> closing) {
    return closing.isEmpty()
        ? PaymentOutcome.DONE_BEFORE
        : Approvals.outcome(
            money.ledger().submit(Approvals.chain(money, closing, Evidence.NONE)).join(),
            "the end of the recall of " + order.payOut() + ": see bank order list");
  }

  private PaymentOutcome decide(Placed order, Kind kind, String why, List<Posting> further) {
    Effect effect =
        OrderRules.decide(order.order().amount(), order.progress(), OrderEvent.of(kind));
    if (!effect.fits()) {
      throw BankError.ORDER_DOES_NOT_FIT.error(
          "the order " + order.payOut() + " stays as it is: " + effect.remark());
    }
    List<Posting> chain = new ArrayList<>(new OrderRows(money).step(order, effect.next(), why));
    chain.addAll(further);
    String key = "control/" + kind + '/' + order.payOut() + '/' + order.number();
    chain.add(Posting.of(money.ids().of(key), Codes.BANK_ORDER_STEP, money.approval()));
    Evidence evidence =
        kind == Kind.REJECT && order.progress().isSettled()
            ? Evidence.NONE.and(
                "Warning: the bank has reported this order as settled, or has debited a similar amount. If it has paid, the refund pays the member twice.")
            : Evidence.NONE;
    return Approvals.outcome(
        money.ledger().submit(evidence.on(Ops.chain(chain))).join(),
        "the decision on " + order.payOut() + ": see bank order list");
  }
}
