package io.tallystick.ordering;

/** Reads the settled order, entry by entry. Not thread-safe. */
public interface CommittedEntries extends AutoCloseable {
  /**
   * The next entry.
   *
   * @param timeoutNanos maximum wait; 0 or less returns immediately
   * @return null after the timeout, or if ordering has stopped
   * @throws InterruptedException if the thread is interrupted while waiting
   * @throws io.tallystick.base.TallystickException DAMAGED if a stored entry has been changed
   */
  CommittedEntry take(long timeoutNanos) throws InterruptedException;

  /** The next entry; null unless it is settled and still in memory. Never blocks. */
  default CommittedEntry takeFromMemory() {
    return null;
  }

  /**
   * Sets the only listener for settled entries. It runs within the ordering actor, and must not
   * block.
   */
  default void onSettled(Runnable listener) {}

  /**
   * When an entry that was just taken reached this replica's own disk, as {@link
   * System#nanoTime()}. Only for metrics, and only meaningful for this replica's own proposals.
   */
  default long durableNanos(long index) {
    return System.nanoTime();
  }

  /** The same for when it was settled here. It may have waited for this consumer since then. */
  default long settledNanos(long index) {
    return System.nanoTime();
  }

  /** Whether no further entries will be settled here; {@link #take} then no longer waits. */
  boolean isStopped();

  /** Whether the next entry is available without waiting. */
  boolean hasNext();

  /** Allows another consumer to start. */
  @Override
  void close();
}
