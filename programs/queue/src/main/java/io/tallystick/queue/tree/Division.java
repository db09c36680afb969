package io.tallystick.queue.tree;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.search.ByAmount;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Finds the payment that divides a queue best: deciding it either way lowers the bound of the
 * relaxation. If a few payments have much of the value, proving both halves is much faster than
 * proving the whole.
 */
public final class Division {
  /** Number of payments tried, largest first. */
  private static final int TRIED_MAX = 16;

  private Division() {}

  /** Finds that payment; empty if none lowers the bound of both halves. */
  public static OptionalInt of(PaymentQueue queue) {
    Decisions decisions = new Decisions(queue);
    Consequences.draw(decisions);
    Relaxed relaxed = Relaxed.of(decisions);
    int[] payments =
        Arrays.stream(ByAmount.descending(queue))
            .filter(relaxed::isFree)
            .limit(TRIED_MAX)
            .toArray();
    OptionalInt best = OptionalInt.empty();
    long most = 0;
    for (int payment : payments) {
      long less = Math.min(less(relaxed, payment, true), less(relaxed, payment, false));
      if (less > most) {
        most = less;
        best = OptionalInt.of(payment);
      }
    }
    return best;
  }

  /** Reduction of the bound once the payment is decided, in minor units. */
  private static long less(Relaxed relaxed, int payment, boolean settles) {
    Decisions decisions = relaxed.decisions().copy();
    decisions.decide(payment, settles);
    Consequences.draw(decisions);
    Relaxed half = Relaxed.of(decisions);
    return relaxed.bound() - (half.holds() ? half.bound() : 0);
  }
}
