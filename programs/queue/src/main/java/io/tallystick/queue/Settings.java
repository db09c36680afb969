package io.tallystick.queue;

import io.tallystick.queue.payments.Order;
import io.tallystick.queue.sat.Exact;

/**
 * Settings of the solver.
 *
 * @param timeLimitMs wall time for one queue, or {@link #BY_SIZE}
 * @param seed of the random choices of {@link Mode#LARGE}
 */
public record Settings(Mode mode, Order order, long timeLimitMs, long seed) {
  /**
   * Chosen so that the whole command takes two seconds for up to {@link #SMALL_MAX} payments and
   * thirty beyond. An exact solution gets two seconds for itself.
   */
  public static final long BY_SIZE = 0;

  /** Largest queue with the shorter time limit. */
  public static final int SMALL_MAX = 10_000;

  private static final long EXACT_LIMIT_MS = 2_000;
  private static final long SMALL_LIMIT_MS = 1_200;
  private static final long LARGE_LIMIT_MS = 27_000;

  long timeLimitMs(int payments) {
    if (timeLimitMs != BY_SIZE) {
      return timeLimitMs;
    }
    if (payments <= Exact.PAYMENTS_MAX) {
      return EXACT_LIMIT_MS;
    }
    return payments <= SMALL_MAX ? SMALL_LIMIT_MS : LARGE_LIMIT_MS;
  }
}
