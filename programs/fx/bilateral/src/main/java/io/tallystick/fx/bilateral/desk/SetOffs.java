package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import java.util.Optional;

/**
 * Sets the refund of a changed trade off against the trade that rebooks it, in either direction.
 */
public final class SetOffs {
  private final BilateralDesk desk;

  SetOffs(BilateralDesk desk) {
    this.desk = desk;
  }

  /** Needs a second person. A repeat after the approval changes nothing. */
  public PaymentOutcome request(FixingName payableName, FixingName receivableName) {
    Fixing paying = desk.decisions().live(payableName);
    Fixing receiving = desk.decisions().live(receivableName);
    for (Leg payable : paying.openPayables().toList()) {
      Optional<Leg> receivable =
          receiving
              .leg(payable.currency())
              .filter(
                  leg ->
                      leg.open().minor() > 0
                          && (leg.offset().isRefund() || payable.offset().isRefund()));
      if (receivable.isPresent()
          && payableName.counterparty().equals(receivableName.counterparty())) {
        return request(paying, payable, receiving, receivable.get());
      }
    }
    return Decisions.repeated(
        paying.legs().stream().anyMatch(leg -> leg.offset().isSetOff()),
        "a set-off requires an open payable and an open receivable of one counterparty and currency, one of which refunds a changed trade");
  }

  private PaymentOutcome request(Fixing paying, Leg payable, Fixing receiving, Leg receivable) {
    desk.decisions().requireRouted(paying);
    for (UnowedOrders.Sent order :
        new UnowedOrders(desk, desk.entries().money()).of(receiving, receivable.currency())) {
      if (order.isBeingRecalled()) {
        throw DeskError.RECALL_OPEN.error(
            "the order %s is being recalled: wait for the bank's answer, or close the recall with fx bank order confirm"
                .formatted(order.reference()));
      }
    }
    Amount amount =
        receivable.open().sized(Math.min(payable.open().size(), receivable.open().size()));
    Evidence evidence =
        Evidence.NONE.and(
            "After the set-off we still pay %s, and are still owed %s."
                .formatted(
                    payable.open().plus(amount).text(),
                    amount.sized(receivable.open().size() - amount.size()).text()));
    String version = "/" + payable.changedNs() + '/' + receivable.changedNs();
    return desk.decisions()
        .request(
            "set-off",
            evidence,
            key ->
                List.of(
                    new PaymentEvent.SetOff(paying.name(), receiving.name(), amount)
                        .posting(key + version)));
  }
}
