package io.tallystick.campaign.history;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Write availability as clients see it: the longest period without a 200 response, and the time
 * from when each body was due until its response. Thread-safe.
 */
public final class Availability {
  private static final long LATENCY_MS_MAX = TimeUnit.MINUTES.toMillis(10);

  private final Histogram latencyMs = new Histogram(LATENCY_MS_MAX, 3);
  private long beginNanos;
  private OptionalLong firstNewNanos = OptionalLong.empty();
  private long lastNanos;
  private long gapNanos;
  private boolean measuring;

  /** Starts measuring, as if a body had just been answered. */
  public synchronized void begin(long nowNanos) {
    beginNanos = nowNanos;
    firstNewNanos = OptionalLong.empty();
    lastNanos = nowNanos;
    gapNanos = 0;
    measuring = true;
    latencyMs.reset();
  }

  /** Whether a body was first sent during the current measurement. */
  synchronized boolean isNew(long sentNanos) {
    return measuring && sentNanos - beginNanos >= 0;
  }

  /** Time of the first response to a body that was first sent after {@link #begin}. */
  public synchronized OptionalLong firstNewNanos() {
    return firstNewNanos;
  }

  /**
   * A response that arrives after the end still counts: it may be the slowest one.
   *
   * @param sentNanos time of the body's first attempt
   */
  synchronized void answered(long dueNanos, long sentNanos, long nowNanos) {
    if (isNew(sentNanos) && firstNewNanos.isEmpty()) {
      firstNewNanos = OptionalLong.of(nowNanos);
    }
    if (measuring) {
      advance(nowNanos);
    }
    latencyMs.recordValue(
        Math.min(LATENCY_MS_MAX, TimeUnit.NANOSECONDS.toMillis(nowNanos - dueNanos)));
  }

  private void advance(long nowNanos) {
    gapNanos = Math.max(gapNanos, nowNanos - lastNanos);
    lastNanos = nowNanos;
  }

  /**
   * Ends the measurement of periods without a response.
   *
   * @return the longest such period, in ms
   */
  public synchronized long end(long nowNanos) {
    if (measuring) {
      advance(nowNanos);
      measuring = false;
    }
    return TimeUnit.NANOSECONDS.toMillis(gapNanos);
  }

  /** Times from due to response since {@link #begin}, in ms. */
  public synchronized Histogram latencyMs() {
    return latencyMs.copy();
  }
}
