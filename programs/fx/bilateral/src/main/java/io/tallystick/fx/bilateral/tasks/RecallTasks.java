package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.UnowedOrders;
import io.tallystick.fx.bilateral.desk.UnowedOrders.Sent;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.Recall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The orders that a counterparty owes back in full, unless their recall is on its way. */
final class RecallTasks {
  private RecallTasks() {}

  static List<BilateralTask> of(BilateralDesk desk, MemberMoney money) {
    UnowedOrders orders = new UnowedOrders(desk, money);
    List<BilateralTask> tasks = new ArrayList<>();
    for (Fixing fixing : desk.settlements().fixings().toList()) {
      for (Leg refund : fixing.legs()) {
        if (refund.isRefundOwed()) {
          orders.of(fixing, refund.currency()).stream()
              .filter(
                  one ->
                      one.amount().size() <= refund.open().size()
                          && !one.placed().state().isMoneyBack())
              .filter(one -> one.recall().state() != Recall.State.OPEN)
              .forEach(one -> tasks.add(task(desk, fixing, one)));
        }
      }
    }
    return tasks.stream().distinct().toList();
  }

  private static BilateralTask task(BilateralDesk desk, Fixing refund, Sent order) {
    Recall recall = order.recall();
    String refusal =
        recall.state() == Recall.State.REFUSED
            ? ". Its recall is %s%s, so ask %s to return it"
                .formatted(
                    recall.text(),
                    recall.reason().isEmpty() ? "" : " (" + recall.reason() + ')',
                    refund.name().counterparty())
            : "";
    // Until its cut-off, the nostro bank may still stop the order.
    Optional<Instant> cutOff =
        Optional.of(
                desk.timetable()
                    .deadline(
                        desk.settlements().get(order.reference().fixing()),
                        order.amount().currency()))
            .filter(desk.clock().instant()::isBefore);
    return new BilateralTask(
        DeskError.RECALL_NEEDED.code(),
        refund.name().counterparty(),
        order.placed().payOut(),
        "the order %s of %s has left, and its trade has been cancelled or changed since%s"
            .formatted(order.reference(), order.amount().text(), refusal),
        cutOff,
        List.of(
            BilateralTask.Remedy.of(
                "the money is to come back", "bank", "order", "recall", order.placed().payOut())));
  }
}
