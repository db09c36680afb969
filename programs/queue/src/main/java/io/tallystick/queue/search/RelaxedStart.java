package io.tallystick.queue.search;

import io.tallystick.queue.bound.Bound;
import io.tallystick.queue.bound.ShortageFlow;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayDeque;

/**
 * Derives a start from the relaxation. All payments that settle there at least in part are
 * selected; banks that are short then defer those that the relaxation values least.
 */
public final class RelaxedStart {
  private static final int NONE = -1;

  private final PaymentQueue queue;
  private final int[] multipliers;
  private final Selection selection;

  private RelaxedStart(PaymentQueue queue) {
    this.queue = queue;
    this.multipliers = ShortageFlow.solve(queue).multipliers();
    this.selection = new Selection(queue);
  }

  /** Creates a selection that leaves no bank short. */
  public static Selection make(PaymentQueue queue) {
    return new RelaxedStart(queue).make();
  }

  private Selection make() {
    for (int payment = 0; payment < queue.size(); payment++) {
      if (price(payment) >= 0) {
        selection.add(payment);
      }
    }
    ArrayDeque<Integer> shortBanks = new ArrayDeque<>();
    for (int bank = 0; bank < queue.banks(); bank++) {
      shortBanks.add(bank);
    }
    while (!shortBanks.isEmpty()) {
      int bank = shortBanks.remove();
      while (selection.balance(bank) < 0) {
        int payment = leastValued(bank);
        selection.remove(payment);
        shortBanks.add(queue.payee(payment));
      }
    }
    return selection;
  }

  private int leastValued(int bank) {
    long missing = -selection.balance(bank);
    int least = NONE;
    for (int n = 0; n < queue.outgoing(bank); n++) {
      int payment = queue.outgoing(bank, n);
      if (selection.has(payment) && (least == NONE || isLess(payment, least, missing))) {
        least = payment;
      }
    }
    return least;
  }

  /** By price, then payments that cover the shortfall, then those closest to it. */
  private boolean isLess(int one, int other, long missing) {
    if (price(one) != price(other)) {
      return price(one) < price(other);
    }
    boolean enough = queue.amount(one) >= missing;
    boolean otherEnough = queue.amount(other) >= missing;
    if (enough != otherEnough) {
      return enough;
    }
    return enough == queue.amount(one) < queue.amount(other);
  }

  private long price(int payment) {
    return Bound.price(queue, multipliers, payment);
  }
}
