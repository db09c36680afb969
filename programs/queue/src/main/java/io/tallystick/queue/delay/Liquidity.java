package io.tallystick.queue.delay;

import io.tallystick.queue.payments.PaymentQueue;
import java.util.Arrays;

/**
 * Liquidity that banks need for a day of payments, in minor units of each.
 *
 * @param lower settles everything at the end of the day: a bank's payments less its receipts, at
 *     least 0
 * @param upper settles each payment on entry: the highest excess of payments over receipts at any
 *     time
 */
public record Liquidity(long[] lower, long[] upper) {
  private static final int PERCENT = 100;

  /** The bounds of a queue whose order is that of entry. */
  public static Liquidity of(PaymentQueue queue) {
    long[] paid = new long[queue.banks()];
    long[] upper = new long[queue.banks()];
    for (int payment = 0; payment < queue.size(); payment++) {
      int payer = queue.payer(payment);
      paid[payer] += queue.amount(payment);
      paid[queue.payee(payment)] -= queue.amount(payment);
      upper[payer] = Math.max(upper[payer], paid[payer]);
    }
    for (int bank = 0; bank < paid.length; bank++) {
      paid[bank] = Math.max(0, paid[bank]);
    }
    return new Liquidity(paid, upper);
  }

  /** Each bank's balance as a fraction of its upper bound. */
  public long[] at(int percentOfUpper) {
    long[] balances = new long[upper.length];
    for (int bank = 0; bank < balances.length; bank++) {
      balances[bank] =
          upper[bank] / PERCENT * percentOfUpper + upper[bank] % PERCENT * percentOfUpper / PERCENT;
    }
    return balances;
  }

  public long lowerSum() {
    return Arrays.stream(lower).sum();
  }

  public long upperSum() {
    return Arrays.stream(upper).sum();
  }

  /** The sum of the lower bounds as a fraction of the sum of the upper ones. */
  public double lowerPart() {
    return upperSum() == 0 ? 0 : (double) lowerSum() / upperSum();
  }
}
