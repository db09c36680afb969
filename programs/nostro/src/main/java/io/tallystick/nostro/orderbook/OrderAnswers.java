package io.tallystick.nostro.orderbook;

import io.tallystick.client.RowResult;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OrderStatus;
import io.tallystick.nostro.message.OriginalOrder;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderEvent;
import io.tallystick.nostro.order.OrderEvent.Kind;
import io.tallystick.nostro.order.OrderRules;
import io.tallystick.nostro.order.OrderRules.Effect;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Optional;

/** Records a bank's status reports and returns as steps of the orders that they name. */
public final class OrderAnswers {
  private static final int ATTEMPTS_MAX = 5;

  private final MemberMoney money;
  private final OrderSearch search;

  /**
   * The result of a pacs.002 or pacs.004.
   *
   * @param order as it is now; empty unless exactly one of this program's fits
   * @param alarm a sentence for the operator; empty if the answer is routine
   */
  public record OrderAnswer(Optional<Placed> order, String alarm) {}

  OrderAnswers(MemberMoney money, OrderSearch search) {
    this.money = money;
    this.search = search;
  }

  /** Records a bank's pacs.002. */
  public OrderAnswer record(OrderStatus status) {
    List<Placed> orders = search.ofAnswer(status.original(), List.of());
    Optional<OrderEvent> event = OrderEvent.ofStatus(status.status(), status.reasons());
    if (orders.isEmpty() && status.status().equals("RJCT")) {
      return unplaced(status.original(), status.status());
    }
    if (orders.size() != 1 || event.isEmpty()) {
      return unrecorded(orders, status.status());
    }
    String why = (status.status() + ' ' + String.join(" ", status.reasons())).strip();
    Placed order = orders.get(0);
    boolean isAmbiguous =
        event.get().kind() == Kind.REJECTION
            && search.book().forgotten().mayRepeatLostOrder(order.order());
    return record(order, isAmbiguous ? OrderEvent.of(Kind.AMBIGUOUS_REJECTION) : event.get(), why);
  }

  /** Records a bank's pacs.004. */
  public OrderAnswer record(OrderReturn returned) {
    List<Placed> orders = search.ofAnswer(returned.original(), OrderSearch.amounts(returned));
    if (orders.isEmpty()) {
      return unplaced(returned.original(), "return");
    }
    if (orders.size() != 1) {
      return unrecorded(orders, "return");
    }
    Placed order = orders.get(0);
    boolean isSameCurrency = returned.currency().equals(order.order().payee().currency());
    OrderEvent event = new OrderEvent(Kind.RETURN, isSameCurrency ? returned.amount() : 0);
    return record(order, event, returned.reason());
  }

  private OrderAnswer unplaced(OriginalOrder original, String what) {
    List<String> similar = search.withReferenceOf(original).stream().map(Placed::payOut).toList();
    return new OrderAnswer(
        Optional.empty(),
        similar.isEmpty()
            ? ""
            : "the bank's answer (%s) changes nothing: it has the reference, but not the amount of %s"
                .formatted(what, String.join(", ", similar)));
  }

  private static OrderAnswer unrecorded(List<Placed> orders, String what) {
    if (orders.size() <= 1) {
      return new OrderAnswer(orders.stream().findFirst(), "");
    }
    return new OrderAnswer(
        Optional.empty(),
        "the bank's answer (%s) changes nothing, since it fits several orders: %s"
            .formatted(what, String.join(", ", orders.stream().map(Placed::payOut).toList())));
  }

  private OrderAnswer record(Placed found, OrderEvent event, String why) {
    Placed order = found;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Effect effect = OrderRules.decide(order.order().amount(), order.progress(), event);
      List<Posting> step = new OrderRows(money).step(order, effect.next(), why);
      String alarm =
          effect.remark().isEmpty() ? "" : "order " + order.payOut() + ": " + effect.remark();
      if (step.isEmpty()) {
        return new OrderAnswer(Optional.of(order), alarm);
      }
      List<RowResult> results = money.ledger().submit(Ops.chain(step)).join();
      order = search.book().find(order.payOut()).orElseThrow();
      if (results.get(0).isSettled()) {
        return new OrderAnswer(Optional.of(order), alarm);
      }
      if (!results.get(0).isTakenOtherwise()) {
        throw Approvals.refusal(results, "the next step of the order " + order.payOut());
      }
      // Another program has recorded a step since this one read the order.
    }
    throw BankError.ORDER_CHANGING.error(
        "the order %s changed while an answer was recorded; load the file again"
            .formatted(order.payOut()));
  }
}
