package io.tallystick.queue.search;

import io.tallystick.queue.payments.PaymentQueue;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Payments by bank and amount. */
public final class ByAmount {
  private final PaymentQueue queue;
  private final int[] payments;
  private final int[] starts;

  private ByAmount(PaymentQueue queue, int[] payments, int[] starts) {
    this.queue = queue;
    this.payments = payments;
    this.starts = starts;
  }

  /**
   * Sorts the queue.
   *
   * @param bank returns the bank of a payment: its payer or payee
   */
  static ByAmount of(PaymentQueue queue, IntUnaryOperator bank) {
    int[] starts = new int[queue.banks() + 1];
    for (int payment = 0; payment < queue.size(); payment++) {
      starts[bank.applyAsInt(payment) + 1]++;
    }
    Arrays.parallelPrefix(starts, Integer::sum);
    int[] payments = new int[queue.size()];
    int[] next = starts.clone();
    int[] descending = descending(queue);
    for (int i = descending.length - 1; i >= 0; i--) {
      payments[next[bank.applyAsInt(descending[i])]++] = descending[i];
    }
    return new ByAmount(queue, payments, starts);
  }

  /** All payments, largest first, then earliest. */
  public static int[] descending(PaymentQueue queue) {
    return queue.descending(IntStream.range(0, queue.size())).toArray();
  }

  int payment(int at) {
    return payments[at];
  }

  int start(int bank) {
    return starts[bank];
  }

  int end(int bank) {
    return starts[bank + 1];
  }

  /** Position of the bank's first payment of at least that amount. */
  int atLeast(int bank, long amount) {
    int low = starts[bank];
    int high = starts[bank + 1];
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (queue.amount(payments[middle]) < amount) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
