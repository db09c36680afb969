package io.tallystick.api.http;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the requests whose stages are recorded. Recording one takes about 3 µs, which is a tenth
 * of the cheapest request. Thread-safe; a race at the end of a second loses a few counts.
 */
final class StageSampler {
  /** Up to this many requests a second, all are recorded. */
  static final int ALL_UP_TO = 2_000;

  /** Above that, one in this many. A prime, so that it follows no usual size of batches. */
  static final int ONE_IN = 13;

  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final AtomicInteger requests = new AtomicInteger();
  private volatile long secondBeganNanos;
  private volatile boolean samples;

  StageSampler(long nowNanos) {
    secondBeganNanos = nowNanos;
  }

  /** Counts a request. The previous second's rate decides, so no part of a second is preferred. */
  boolean takes(long nowNanos) {
    long sinceNanos = nowNanos - secondBeganNanos;
    if (sinceNanos >= SECOND_NANOS) {
      secondBeganNanos = nowNanos;
      samples = requests.getAndSet(0) > ALL_UP_TO && sinceNanos < 2 * SECOND_NANOS;
    }
    return requests.incrementAndGet() % ONE_IN == 0 || !samples;
  }
}
