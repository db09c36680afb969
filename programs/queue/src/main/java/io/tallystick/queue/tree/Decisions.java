package io.tallystick.queue.tree;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;

/** The state of each payment of a queue: settled, waiting or undecided. */
final class Decisions {
  private static final byte OPEN = 0;
  private static final byte SETTLES = 1;
  private static final byte WAITS = 2;

  private final PaymentQueue queue;
  private final byte[] states;

  /** Creates decisions with all payments open. */
  Decisions(PaymentQueue queue) {
    this(queue, new byte[queue.size()]);
  }

  private Decisions(PaymentQueue queue, byte[] states) {
    this.queue = queue;
    this.states = states;
  }

  PaymentQueue queue() {
    return queue;
  }

  /** An independent copy. */
  Decisions copy() {
    return new Decisions(queue, states.clone());
  }

  void decide(int payment, boolean settles) {
    states[payment] = settles ? SETTLES : WAITS;
  }

  boolean isOpen(int payment) {
    return states[payment] == OPEN;
  }

  boolean settles(int payment) {
    return states[payment] == SETTLES;
  }

  /** The payments decided to settle. Banks may be short. */
  Selection selection() {
    Selection selection = new Selection(queue);
    for (int payment = 0; payment < states.length; payment++) {
      if (states[payment] == SETTLES) {
        selection.add(payment);
      }
    }
    return selection;
  }
}
