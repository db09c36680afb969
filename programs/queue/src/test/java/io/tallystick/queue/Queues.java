package io.tallystick.queue;

import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.Random;

/** Queues shared by tests, and naive solutions for them. */
public final class Queues {
  private Queues() {}

  /** A payment of 10 that cannot be made, followed by a circular debt of 3 and 6. */
  public static PaymentQueue circle() {
    return new PaymentQueue.Builder()
        .balance("A", 0)
        .balance("B", 4)
        .pay("P1", "A", "B", 10)
        .pay("P2", "A", "B", 3)
        .pay("P3", "B", "A", 6)
        .build();
  }

  /** Few banks, small amounts and little liquidity, so that many subsets are candidates. */
  public static PaymentQueue random(long seed, int payments, int banks) {
    Random random = new Random(seed);
    int amountMax = random.nextBoolean() ? 6 : 1_000;
    PaymentQueue.Builder queue = new PaymentQueue.Builder();
    for (int bank = 0; bank < banks; bank++) {
      queue.balance("B" + bank, (long) random.nextInt(3) * random.nextInt(amountMax));
    }
    for (int payment = 0; payment < payments; payment++) {
      int payer = random.nextInt(banks);
      int payee = (payer + 1 + random.nextInt(banks - 1)) % banks;
      queue.pay("P" + payment, "B" + payer, "B" + payee, random.nextInt(amountMax + 1));
    }
    return queue.build();
  }

  /** The best selection, found by trying all of them. */
  public static Selection best(PaymentQueue queue, Order order) {
    Selection best = new Selection(queue);
    for (int set = 1; set < 1 << queue.size(); set++) {
      Selection selection = new Selection(queue);
      for (int payment = 0; payment < queue.size(); payment++) {
        if ((set >> payment & 1) == 1) {
          selection.add(payment);
        }
      }
      if (holds(selection)
          && (order == Order.FREE || isInOrder(selection))
          && selection.isBetterThan(best)) {
        best = selection;
      }
    }
    return best;
  }

  /** Whether no bank has a shortfall. */
  public static boolean holds(Selection selection) {
    for (int bank = 0; bank < selection.queue().banks(); bank++) {
      if (selection.balance(bank) < 0) {
        return false;
      }
    }
    return true;
  }

  /** Whether no payment settles before an earlier one of its bank. */
  public static boolean isInOrder(Selection selection) {
    PaymentQueue queue = selection.queue();
    for (int payment = 0; payment < queue.size(); payment++) {
      int place = queue.place(payment);
      if (selection.has(payment)
          && place > 0
          && !selection.has(queue.outgoing(queue.payer(payment), place - 1))) {
        return false;
      }
    }
    return true;
  }
}
