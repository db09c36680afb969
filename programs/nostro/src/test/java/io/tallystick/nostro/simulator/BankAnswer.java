package io.tallystick.nostro.simulator;

import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;

/**
 * The simulated bank's answer to an order.
 *
 * @param status of a pacs.002, such as {@code RJCT}; empty for a pacs.004
 * @param reason ISO 20022 code; empty for none
 * @param charges minor units that a pacs.004 deducts
 */
public record BankAnswer(
    PaymentOrder order, OrderName name, String status, String reason, long charges) {
  public boolean isReturn() {
    return status.isEmpty();
  }
}
