package io.tallystick.pipeline.ingress;

import java.util.concurrent.TimeUnit;

/** How long the last proposals took until they were applied, and the spacing that follows. */
final class CommitTime {
  /** At 11,000 requests a second, half of it took 1.5 times the CPU time and twice the p99. */
  static final long SPACING_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

  static final long SPACING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(4);

  /** The callers of a batch need about as long again to send their next requests. */
  private static final int COMMITS_APART = 2;

  /** The mean covers about this many proposals. */
  private static final int MEAN_OF = 8;

  private long meanNanos;

  void add(long tookNanos) {
    // Limited, so that one stall does not slow the following proposals down.
    meanNanos += (Math.min(tookNanos, SPACING_NANOS_MAX) - meanNanos) / MEAN_OF;
  }

  /** Longest interval between a proposal under load and the next small one. */
  long spacingNanos() {
    return Math.max(SPACING_NANOS_MIN, Math.min(COMMITS_APART * meanNanos, SPACING_NANOS_MAX));
  }
}
