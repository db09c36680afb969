package io.tallystick.pipeline;

import io.tallystick.ordering.Ordering;

/**
 * Allows the log to be cut once two checkpoints are durable: at most up to the older one, so that a
 * start from either finds the following entries.
 */
final class LogCutter {
  private final Ordering ordering;
  private long previousCheckpointIndex;

  /**
   * @param restoredIndex log index of the checkpoint with which this run started; 0 for none
   */
  LogCutter(Ordering ordering, long restoredIndex) {
    this.ordering = ordering;
    this.previousCheckpointIndex = restoredIndex;
  }

  /**
   * A checkpoint taken after the entry with this index is durable, as are all local files up to it.
   */
  synchronized void checkpointDurable(long logIndex) {
    if (previousCheckpointIndex > 0) {
      ordering.cutBefore(previousCheckpointIndex + 1);
    }
    previousCheckpointIndex = logIndex;
  }
}
