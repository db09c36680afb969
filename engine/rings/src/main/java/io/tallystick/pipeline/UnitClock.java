package io.tallystick.pipeline;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a journal unit closes: when its entries reach a certain size, or its first batch a
 * certain age. Only the leader decides, and writes the decision into the entry, so that units are
 * identical everywhere.
 */
final class UnitClock {
  private final long unitBytes;
  private final long ageMaxNanos;
  private long openBytes;
  private long openedNanos;
  private volatile boolean open;

  UnitClock(long unitBytes, long ageMaxMs) {
    this.unitBytes = unitBytes;
    this.ageMaxNanos = TimeUnit.MILLISECONDS.toNanos(ageMaxMs);
  }

  /**
   * A unit left open by an earlier leader or run, or whose last batch never entered the log, closes
   * with the next batch. Thread-safe.
   */
  synchronized void resumeOpen(long nowNanos) {
    open = true;
    openedNanos = nowNanos - ageMaxNanos;
    openBytes = 0;
  }

  /** Records a batch being proposed; returns whether it closes the unit. */
  synchronized boolean closesWith(long entryBytes, long nowNanos) {
    if (!open) {
      open = true;
      openedNanos = nowNanos;
      openBytes = 0;
    }
    openBytes += entryBytes;
    boolean closes = openBytes >= unitBytes || nowNanos - openedNanos >= ageMaxNanos;
    if (closes) {
      open = false;
    }
    return closes;
  }

  /** Whether the open unit exceeds its maximum age. */
  synchronized boolean isOverdue(long nowNanos) {
    return open && nowNanos - openedNanos >= ageMaxNanos;
  }

  /** Whether a unit is open. Thread-safe. */
  boolean isOpen() {
    return open;
  }
}
