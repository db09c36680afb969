package io.tallystick.queue.bound;

import io.tallystick.queue.payments.PaymentQueue;

/**
 * The Lagrangian bound: for multipliers y ≥ 0 of the banks, Σ y × balance + Σ amount × max(0, 1 −
 * y(payer) + y(payee)) is at least what any selection settles.
 *
 * <p>If payments could settle in part, the best selection would be a flow of the least cost through
 * the network of banks, and the multipliers of such a flow are whole numbers. So they are exact,
 * and the bound is the tightest that the relaxation offers.
 */
public final class Bound {
  private Bound() {}

  /** The bound in minor units, with the best multipliers. */
  public static long of(PaymentQueue queue) {
    return evaluate(queue, ShortageFlow.solve(queue).multipliers());
  }

  /** The bound in minor units for given multipliers, one for each bank, 0 or more. */
  public static long evaluate(PaymentQueue queue, int[] multipliers) {
    long sum = 0;
    for (int bank = 0; bank < queue.banks(); bank++) {
      sum = plus(sum, queue.balance(bank), multipliers[bank], queue.value());
    }
    for (int payment = 0; payment < queue.size(); payment++) {
      sum = plus(sum, queue.amount(payment), price(queue, multipliers, payment), queue.value());
    }
    return sum;
  }

  /** Adds a multiple of an amount if it is positive. Stops at the limit, so it never overflows. */
  private static long plus(long sum, long amount, long times, long limit) {
    if (times <= 0) {
      return sum;
    }
    return amount > (limit - sum) / times ? limit : sum + amount * times;
  }

  /**
   * Value of a unit of the payment beyond the liquidity that it moves. Above 0 it settles in the
   * relaxation, below 0 it does not, and at 0 it may do so in part.
   */
  public static long price(PaymentQueue queue, int[] multipliers, int payment) {
    return 1L - multipliers[queue.payer(payment)] + multipliers[queue.payee(payment)];
  }
}
