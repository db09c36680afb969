package io.tallystick.cluster.outbox;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The longest interval between two rounds to the leader; {@link RaftOutboxes} usually begins one
 * sooner. It is a share of the time that this node's transfers take anyway, and 0 while few are in
 * flight: those would only wait for each other. Thread-safe; a race between two updates of the mean
 * loses one of them.
 */
public final class RoundPace {
  /** Transfers in flight that indicate load. */
  static final int UNDER_LOAD = 8;

  static final long INTERVAL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(4);

  /** The interval is this fraction of a transfer's time. */
  private static final int SHARE = 2;

  /** The mean covers about this many transfers. */
  private static final int MEAN_OF = 32;

  private final AtomicInteger inFlight = new AtomicInteger();
  private volatile long meanNanos;

  /** A transfer is in flight until {@link #ended} is called. */
  public void began() {
    inFlight.incrementAndGet();
  }

  public void ended(long tookNanos) {
    inFlight.decrementAndGet();
    long mean = meanNanos;
    // Limited, so that one timeout does not slow the following transfers down.
    meanNanos = mean + (Math.min(tookNanos, 2 * SHARE * INTERVAL_NANOS_MAX) - mean) / MEAN_OF;
  }

  long intervalNanos() {
    return inFlight.get() >= UNDER_LOAD ? Math.min(meanNanos / SHARE, INTERVAL_NANOS_MAX) : 0;
  }
}
