package io.tallystick.ordering.raft;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a leader steps down because its entries do not reach followers that respond to its
 * heartbeats. Entries have their own connections, which can fail alone. A handover is impossible,
 * since the successor would need those entries.
 *
 * <p>The wait doubles each time, so that a network or disks that are only slow do not cause one
 * election after another.
 */
final class CommitWatch {
  /** The first wait, in longest election timeouts. */
  static final int TIMEOUTS = 3;

  private static final int BACKOFF_MAX = 8;
  private static final long BACKOFF_KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final long waitNanos;
  private int backoff = 1;
  private long gaveUpNanos;
  private long progress;
  private long progressNanos;

  CommitWatch(RaftSettings settings) {
    this.waitNanos = TIMEOUTS * TimeUnit.MILLISECONDS.toNanos(settings.electionTimeoutMaxMs());
  }

  void termBegins(long nowNanos) {
    progressNanos = nowNanos;
  }

  /**
   * @param waits whether entries wait for followers that could elect another leader
   * @param newProgress the highest index that a majority has stored
   * @param transitMs extra time for large entries
   */
  boolean givesUp(boolean waits, long newProgress, long transitMs, long nowNanos) {
    if (!waits || newProgress != progress) {
      progress = newProgress;
      progressNanos = nowNanos;
    }
    if (nowNanos - gaveUpNanos >= BACKOFF_KEPT_NANOS) {
      backoff = 1;
    }
    if (nowNanos - progressNanos < backoff * waitNanos + TimeUnit.MILLISECONDS.toNanos(transitMs)) {
      return false;
    }
    gaveUpNanos = nowNanos;
    backoff = Math.min(2 * backoff, BACKOFF_MAX);
    return true;
  }
}
