package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.Recalls;
import java.util.ArrayList;
import java.util.List;

/** The booked orders of changed gross trades, with their recalls. It reads those once. */
public final class UnowedOrders {
  private final BilateralDesk desk;
  private final MemberMoney money;
  private final Lazy<Recalls> recalls;

  /** An order that has not come back. */
  public record Sent(
      OrderReference reference, Amount amount, OrderBook.Placed placed, Recall recall) {
    public boolean isBeingRecalled() {
      return recall.state() == Recall.State.OPEN
          || recall.state() == Recall.State.AWAITING_APPROVAL;
    }
  }

  public UnowedOrders(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.money = money;
    this.recalls = new Lazy<>(() -> Recalls.read(money));
  }

  /** The orders of a fixing's trade in a currency. */
  public List<Sent> of(Fixing any, String currency) {
    String counterparty = any.name().counterparty();
    List<Sent> sent = new ArrayList<>();
    for (Fixing fixing : desk.settlements().of(counterparty).series(any.name())) {
      fixing
          .leg(currency)
          .ifPresent(
              leg ->
                  leg.orders()
                      .standing()
                      .forEach(
                          (attempt, size) -> {
                            OrderReference reference = new OrderReference(fixing.name(), attempt);
                            OrderBook.of(money)
                                .find(
                                    new PayOut(counterparty, currency, size, reference.toString())
                                        .key())
                                .ifPresent(
                                    placed ->
                                        sent.add(
                                            new Sent(
                                                reference,
                                                leg.amount().sized(size),
                                                placed,
                                                recalls.get().of(placed))));
                          }));
    }
    return sent;
  }
}
