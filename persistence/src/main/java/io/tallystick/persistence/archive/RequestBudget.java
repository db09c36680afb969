package io.tallystick.persistence.archive;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Limits the requests that background work sends to an archive's copy, since a store bills each
 * one. Work pays afterwards: its next attempt waits until its own requests and all earlier ones fit
 * the rate. So several threads take turns, and none starves. Thread-safe.
 */
public final class RequestBudget {
  private static final long MS_PER_DAY = Duration.ofDays(1).toMillis();

  /** One expensive failure must not suspend the backup for days. */
  private static final long WAIT_MS_MAX = Duration.ofHours(1).toMillis();

  /** Threads poll, and so are late. They may make up for this much. */
  private static final long LATE_MS_MAX = 1_000;

  private final double msPerRequest;
  private final LongSupplier requests;
  private final InstantSource clock;

  /** When all requests so far fit the rate, since 1970. */
  private double paidAtMs;

  /**
   * @param requests counts the requests of the thread that calls it
   */
  public RequestBudget(long requestsPerDay, LongSupplier requests, InstantSource clock) {
    this.msPerRequest = (double) MS_PER_DAY / requestsPerDay;
    this.requests = requests;
    this.clock = clock;
  }

  /** The time that this many requests take at the budget's rate. */
  public long msFor(long count) {
    return (long) (count * msPerRequest);
  }

  public Share newShare() {
    return new Share();
  }

  private synchronized long spend(long count) {
    long nowMs = clock.millis();
    paidAtMs = Math.max(paidAtMs, nowMs - LATE_MS_MAX) + count * msPerRequest;
    paidAtMs = Math.min(paidAtMs, nowMs + WAIT_MS_MAX);
    return (long) paidAtMs;
  }

  /** The attempts of one thread. */
  public final class Share {
    private long dueMs;
    private long lastCostMs;

    /** Failure of the last attempt; null if it succeeded. */
    private RuntimeException failure;

    private Share() {}

    /**
     * Whether the next attempt may begin.
     *
     * @throws RuntimeException the last attempt's failure while its retry waits, so that the caller
     *     keeps reporting it
     */
    public boolean isDue() {
      long waitMs = dueMs - clock.millis();
      // The second condition covers a clock that was set back.
      boolean isDue = waitMs <= 0 || waitMs > WAIT_MS_MAX;
      if (!isDue && failure != null) {
        throw failure;
      }
      return isDue;
    }

    /**
     * Runs work, and charges its requests. A failed attempt is always charged.
     *
     * @param isFree whether a result is that of work that must not be slowed down
     */
    public <T> T attempt(Supplier<T> work, Predicate<T> isFree) {
      long before = requests.getAsLong();
      try {
        T result = work.get();
        failure = null;
        charge(isFree.test(result) ? 0 : requests.getAsLong() - before);
        return result;
      } catch (RuntimeException problem) {
        failure = problem;
        charge(requests.getAsLong() - before);
        throw problem;
      }
    }

    private void charge(long count) {
      lastCostMs = msFor(count);
      dueMs = count == 0 ? 0 : spend(count);
    }

    /** The time that the last attempt's charged requests take at the budget's rate. */
    long lastCostMs() {
      return lastCostMs;
    }
  }
}
