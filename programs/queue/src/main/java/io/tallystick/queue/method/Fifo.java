package io.tallystick.queue.method;

import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.Arrays;
import java.util.PriorityQueue;

/**
 * First in, first out: repeatedly settles the earliest payment that its payer can make alone. With
 * free order, later payments may overtake waiting ones.
 */
public final class Fifo {
  private static final int NONE = EarliestPayable.NONE;

  private final Selection selection;
  private final Order order;
  private final EarliestPayable[] waiting;
  private final int[] settled;

  /** Each bank's next payment. Other entries of the heap are stale and skipped. */
  private final int[] next;

  private final PriorityQueue<Integer> heap = new PriorityQueue<>();

  private Fifo(Selection selection, Order order) {
    PaymentQueue queue = selection.queue();
    this.selection = selection;
    this.order = order;
    this.waiting = new EarliestPayable[queue.banks()];
    this.settled = new int[queue.banks()];
    this.next = new int[queue.banks()];
    Arrays.fill(next, NONE);
    for (int bank = 0; bank < waiting.length; bank++) {
      long[] amounts = new long[queue.outgoing(bank)];
      for (int n = 0; n < amounts.length; n++) {
        amounts[n] = queue.amount(queue.outgoing(bank, n));
      }
      waiting[bank] = new EarliestPayable(amounts);
    }
  }

  /** Settles what can settle one by one. */
  public static Selection settle(PaymentQueue queue, Order order) {
    return settle(new Selection(queue), order);
  }

  /** Extends a valid selection by payments that can settle one by one. Modifies and returns it. */
  public static Selection settle(Selection selection, Order order) {
    new Fifo(selection, order).run();
    return selection;
  }

  private void run() {
    PaymentQueue queue = selection.queue();
    for (int bank = 0; bank < queue.banks(); bank++) {
      for (int n = 0; n < queue.outgoing(bank); n++) {
        if (selection.has(queue.outgoing(bank, n))) {
          waiting[bank].remove(n);
          settled[bank]++;
        }
      }
    }
    for (int bank = 0; bank < queue.banks(); bank++) {
      look(bank);
    }
    while (!heap.isEmpty()) {
      int payment = heap.remove();
      int payer = queue.payer(payment);
      if (next[payer] != payment) {
        continue;
      }
      selection.add(payment);
      waiting[payer].remove(queue.place(payment));
      settled[payer]++;
      next[payer] = NONE;
      look(payer);
      look(queue.payee(payment));
    }
  }

  /** Updates the next payment that the bank can make from its current balance. */
  private void look(int bank) {
    int place = waiting[bank].find(selection.balance(bank));
    // With the order kept, settled payments precede waiting ones.
    boolean passes = order == Order.KEPT && place != settled[bank];
    int payment = place == NONE || passes ? NONE : selection.queue().outgoing(bank, place);
    if (payment != next[bank]) {
      next[bank] = payment;
      if (payment != NONE) {
        heap.add(payment);
      }
    }
  }
}
