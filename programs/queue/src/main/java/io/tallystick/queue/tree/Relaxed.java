package io.tallystick.queue.tree;

import io.tallystick.queue.bound.ShortageFlow;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;

/**
 * The relaxation of a queue after some decisions: open payments may settle in part.
 *
 * @param flow amounts that settle between banks in addition to the decided payments
 * @param multipliers of the banks, 0 or more
 * @param bound upper bound of the value, including the decided payments, in minor units
 * @param rooms headroom of each bank for open payments of price 0, if those above settle and those
 *     below wait
 */
record Relaxed(
    Decisions decisions, ShortageFlow flow, int[] multipliers, long bound, long[] rooms) {
  /** Solves the relaxation. */
  static Relaxed of(Decisions decisions) {
    PaymentQueue queue = decisions.queue();
    Selection decided = decisions.selection();
    long[] rooms = decided.balances();
    ShortageFlow flow = ShortageFlow.solve(queue, rooms, decisions::isOpen);

    int[] multipliers = flow.multipliers();
    long bound = decided.value();
    for (int bank = 0; bank < rooms.length; bank++) {
      bound += multipliers[bank] * rooms[bank];
    }
    for (int payment = 0; payment < queue.size(); payment++) {
      int payer = queue.payer(payment);
      int payee = queue.payee(payment);
      int price = 1 - multipliers[payer] + multipliers[payee];
      if (decisions.isOpen(payment) && price > 0) {
        long amount = queue.amount(payment);
        bound += price * amount;
        rooms[payer] -= amount;
        rooms[payee] += amount;
      }
    }
    return new Relaxed(decisions, flow, multipliers, bound, rooms);
  }

  /** Whether no bank is short; if not, some bank is short whatever else is decided. */
  boolean holds() {
    return flow.holds();
  }

  /** The value of a unit of the payment beyond the liquidity that it moves. */
  int price(int payment) {
    PaymentQueue queue = decisions.queue();
    return 1 - multipliers[queue.payer(payment)] + multipliers[queue.payee(payment)];
  }

  /** Whether the payment is open and the relaxation has no preference for it. */
  boolean isFree(int payment) {
    return decisions.isOpen(payment) && price(payment) == 0;
  }
}
