package io.tallystick.queue.settle.choice;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;

/** A method that selects payments from a queue without regard to order. */
public interface Solver {
  Selection settle(PaymentQueue queue);
}
