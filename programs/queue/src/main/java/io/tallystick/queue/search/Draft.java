package io.tallystick.queue.search;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.Arrays;

/**
 * A selection under construction. Tracks waiting payments and can be rolled back to a mark. Not
 * thread-safe.
 */
final class Draft {
  private static final int CHANGES_FIRST = 1_024;

  private final PaymentQueue queue;
  private final Selection selection;

  /** The waiting payments in no particular order, and the position of each. */
  private final int[] waiting;

  private final int[] places;
  private int waits;

  /** Payments changed since the first mark, in order. */
  private int[] changes = new int[CHANGES_FIRST];

  private int changed;

  /** Modifies the given selection. */
  Draft(Selection selection) {
    this.selection = selection;
    this.queue = selection.queue();
    this.waiting = new int[queue.size()];
    this.places = new int[queue.size()];
    for (int payment = 0; payment < waiting.length; payment++) {
      if (!selection.has(payment)) {
        places[payment] = waits;
        waiting[waits++] = payment;
      }
    }
  }

  Selection selection() {
    return selection;
  }

  int waiting() {
    return waits;
  }

  int waiting(int place) {
    return waiting[place];
  }

  /** Moves a payment between settled and waiting. */
  void change(int payment) {
    flip(payment);
    if (changed == changes.length) {
      changes = Arrays.copyOf(changes, 2 * changed);
    }
    changes[changed++] = payment;
  }

  /** Commits all changes so far. */
  void keep() {
    changed = 0;
  }

  /** Returns a mark for rolling back. */
  int mark() {
    return changed;
  }

  /** Rolls back all changes since a mark. */
  void backTo(int mark) {
    while (changed > mark) {
      flip(changes[--changed]);
    }
  }

  /** Collects the banks of all payments changed since the last {@link #keep}. */
  void markBanks(boolean[] banks) {
    for (int i = 0; i < changed; i++) {
      banks[queue.payer(changes[i])] = true;
      banks[queue.payee(changes[i])] = true;
    }
  }

  private void flip(int payment) {
    if (selection.has(payment)) {
      selection.remove(payment);
      places[payment] = waits;
      waiting[waits++] = payment;
    } else {
      selection.add(payment);
      int last = waiting[--waits];
      waiting[places[payment]] = last;
      places[last] = places[payment];
    }
  }
}
