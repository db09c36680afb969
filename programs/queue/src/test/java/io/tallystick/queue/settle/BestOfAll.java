package io.tallystick.queue.settle;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;

/** The maximum value that can settle, found by trying every selection of a small queue. */
final class BestOfAll {
  private BestOfAll() {}

  static Selection of(PaymentQueue queue) {
    Selection best = new Selection(queue);
    for (int bits = 1; bits < 1 << queue.size(); bits++) {
      Selection selection = new Selection(queue);
      for (int payment = 0; payment < queue.size(); payment++) {
        if ((bits >> payment & 1) == 1) {
          selection.add(payment);
        }
      }
      if (selection.value() > best.value() && holds(selection)) {
        best = selection;
      }
    }
    return best;
  }

  private static boolean holds(Selection selection) {
    for (int bank = 0; bank < selection.queue().banks(); bank++) {
      if (selection.balance(bank) < 0) {
        return false;
      }
    }
    return true;
  }
}
