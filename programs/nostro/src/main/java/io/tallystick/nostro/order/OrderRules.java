package io.tallystick.nostro.order;

import static io.tallystick.nostro.order.OrderState.ACCEPTED;
import static io.tallystick.nostro.order.OrderState.EXECUTED;
import static io.tallystick.nostro.order.OrderState.ORDERED;
import static io.tallystick.nostro.order.OrderState.REJECTED;
import static io.tallystick.nostro.order.OrderState.RETURNED;

import io.tallystick.nostro.order.OrderProgress.Fact;
import java.util.Optional;

/**
 * The state machine of an order. For events in any order, repeated or not:
 *
 * <ul>
 *   <li>the member gets money back at most once, and never more than the order's amount;
 *   <li>a rejection refunds nothing if the bank may have paid;
 *   <li>an order explains at most one debit and one credit; further entries are open items.
 * </ul>
 */
public final class OrderRules {
  private final long amount;
  private final OrderProgress now;

  /**
   * The effect of an event. The member receives the change of {@link OrderProgress#refunded}.
   *
   * @param fits whether the order explains the entry, or allows the decision
   * @param rest minor units of an entry that the order does not explain; negative for a loss
   * @param remark why, for the operator; empty if the event is routine
   */
  public record Effect(
      OrderProgress next, boolean fits, long rest, String remark, boolean isAlarm) {}

  private OrderRules(long amount, OrderProgress now) {
    this.amount = amount;
    this.now = now;
  }

  /** The effect of an event on an order of {@code amount} minor units. */
  public static Effect decide(long amount, OrderProgress now, OrderEvent event) {
    OrderRules rules = new OrderRules(amount, now);
    return switch (event.kind()) {
      case ACCEPTANCE -> routine(rules.accepted());
      case SETTLEMENT -> rules.settlement();
      case REJECTION ->
          rules.rejection(
              now.isSettled() ? Optional.of("rejected after its settlement") : Optional.empty());
      case DUPLICATE -> rules.rejection(Optional.of("rejected as a duplicate"));
      case AMBIGUOUS_REJECTION ->
          rules.rejection(Optional.of("the rejection may be from before the recovery"));
      case CANCELLATION -> rules.cancellation();
      case RETURN -> rules.returned(event.amount());
      case DEBIT -> rules.debit(event.amount(), /* isMatched= */ false);
      case MATCH -> rules.debit(event.amount(), /* isMatched= */ true);
      case CREDIT -> rules.credit(event.amount());
      case UNDO_DEBIT -> routine(rules.undebited());
      case UNDO_CREDIT -> routine(now.without(Fact.CREDITED));
      case REJECT -> rules.reject();
      case CONFIRM -> rules.confirm();
    };
  }

  private OrderProgress accepted() {
    return now.state() == ORDERED ? new OrderProgress(ACCEPTED, 0, now.facts()) : now;
  }

  private Effect settlement() {
    if (now.state() == REJECTED && !now.isDebited()) {
      return alarm(now, "the bank reports it as settled, but it was rejected and refunded");
    }
    return routine(now.awaitsDebit() ? accepted().with(Fact.SETTLED) : now);
  }

  /**
   * @param doubt why the bank may pay the order nevertheless
   */
  private Effect rejection(Optional<String> doubt) {
    if (now.state().isMoneyBack()) {
      return routine(now);
    }
    if (now.isDebited()) {
      return alarm(now, "the bank rejects it after its debit; it stays executed");
    }
    if (doubt.isPresent()) {
      String remark = doubt.get() + "; nothing is refunded";
      return new Effect(now.with(Fact.IN_DOUBT), true, 0, remark, false);
    }
    return routine(now.ended(REJECTED, amount));
  }

  /** Once the bank may have paid, only a return refunds. */
  private Effect cancellation() {
    return now.state().isMoneyBack() || now.isSettled() || now.isDebited()
        ? routine(now)
        : routine(now.ended(REJECTED, amount).with(Fact.CANCELLED));
  }

  private Effect returned(long back) {
    if (now.refunded() > 0) {
      // The bank's credit decides; a difference to it becomes an open item when it is booked.
      return back == 0 || Math.min(back, amount) == now.refunded()
          ? routine(now)
          : alarm(now, "the bank returns another amount than was refunded; nothing moves again");
    }
    OrderProgress next = now.ended(RETURNED, Math.min(back, amount));
    return back == 0
        ? alarm(next, "returned in another currency; the refund waits for the bank's credit")
        : routine(next);
  }

  private Effect debit(long debited, boolean isMatched) {
    if (now.isDebited() || !(now.awaitsDebit() || now.isCancelled())) {
      String why = now.isDebited() ? "second debit of the order" : "debit of a rejected order";
      return new Effect(now, false, -debited, why, true);
    }
    if (debited != amount && !isMatched) {
      // A small debit is the bank's charge; a large one may be the payment with or without it.
      OrderProgress next = debited > amount / 2 ? now.with(Fact.SETTLED) : now;
      return new Effect(next, false, -debited, "debit differs from the order's amount", false);
    }
    OrderProgress next = now.state().isMoneyBack() ? now : now.ended(EXECUTED, 0);
    boolean isAlarm = now.isCancelled() && !now.isCredited();
    String remark = isAlarm ? "debit of an order that the bank has cancelled" : "";
    return new Effect(next.with(Fact.DEBITED), true, amount - debited, remark, isAlarm);
  }

  private Effect credit(long credited) {
    if (now.isCredited()) {
      return new Effect(now, false, credited, "second credit for the order", true);
    }
    if (now.refunded() > 0 && !now.awaitsCredit() && !now.isCancelled()) {
      return new Effect(now, false, credited, "credit for a rejected order", true);
    }
    OrderProgress next = now.refunded() > 0 ? now : now.ended(RETURNED, Math.min(credited, amount));
    long rest = credited - next.refunded();
    String remark = rest == 0 ? "" : "the credit of the return differs from the refund";
    return new Effect(next.with(Fact.CREDITED), true, rest, remark, false);
  }

  private OrderProgress undebited() {
    // The bank has reported the debit once, so a later rejection is in doubt.
    OrderProgress next = now.state() == EXECUTED ? now.ended(ACCEPTED, 0).with(Fact.SETTLED) : now;
    return next.without(Fact.DEBITED);
  }

  private Effect reject() {
    return now.isDebited() || now.isCredited()
        ? new Effect(now, false, 0, "the bank has booked it", false)
        : routine(now.ended(REJECTED, amount));
  }

  private Effect confirm() {
    return now.awaitsCredit() && now.isDebited()
        ? routine(now.ended(EXECUTED, 0))
        : new Effect(now, false, 0, "it is not debited with a refund that the bank lacks", false);
  }

  private static Effect routine(OrderProgress next) {
    return new Effect(next, true, 0, "", false);
  }

  private static Effect alarm(OrderProgress next, String remark) {
    return new Effect(next, true, 0, remark, true);
  }
}
