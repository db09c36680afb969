package io.tallystick.ordering;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When the newest entries became durable, or settled; only for metrics. The ordering thread writes
 * an entry's time before {@link CommitGate} lets the consumer read it. A consumer that is more than
 * {@link #KEPT} entries behind reads the time of a later entry.
 */
final class IndexTimes {
  /** Far more than a leader has in flight. */
  private static final int KEPT = 1 << 10;

  private final AtomicLongArray nanos = new AtomicLongArray(KEPT);

  private long newest;

  /** All entries up to this index have reached the state. A truncation can lower it. */
  void reached(long index, long nowNanos) {
    for (long at = Math.max(newest, index - KEPT) + 1; at <= index; at++) {
      nanos.setRelease((int) (at % KEPT), nowNanos);
    }
    newest = index;
  }

  long of(long index) {
    return nanos.getAcquire((int) (index % KEPT));
  }
}
