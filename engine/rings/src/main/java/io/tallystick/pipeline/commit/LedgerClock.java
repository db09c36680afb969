package io.tallystick.pipeline.commit;

import java.util.function.LongSupplier;

/**
 * The ledger's time between batches: the newest batch's timestamp, plus the time elapsed on this
 * node since then. Before the first batch after a start, it is the time that this node would stamp.
 */
public final class LedgerClock {
  private record Seen(long timestamp, long atNanos) {}

  private final LongSupplier stampNanos;
  private final LongSupplier monotonicNanos;
  private volatile Seen newest;

  public LedgerClock(LongSupplier stampNanos, LongSupplier monotonicNanos) {
    this.stampNanos = stampNanos;
    this.monotonicNanos = monotonicNanos;
  }

  /** A batch with this timestamp, ns since 1970, was just applied. */
  void applied(long timestamp) {
    newest = new Seen(timestamp, monotonicNanos.getAsLong());
  }

  /** Nanoseconds since 1970. */
  public long now() {
    Seen seen = newest;
    return seen == null
        ? stampNanos.getAsLong()
        : seen.timestamp + (monotonicNanos.getAsLong() - seen.atNanos);
  }
}
