package io.tallystick.pipeline.checkpoint;

import java.util.function.LongSupplier;

/**
 * Decides when a checkpoint is due. A start replays the log since the last one, which takes time
 * for each byte and for each batch, so both count. A large ledger has longer intervals, so that
 * checkpoints never write more than the log.
 */
final class CheckpointInterval {

  /** Ledger size above which checkpoints are further apart than the setting. */
  private static final long LARGE_LEDGER_BYTES = 64L << 20;

  private static final long BATCHES_MIN = 10_000;

  /** Forcing the smallest batch writes one block of the disk. */
  private static final long BLOCK_BYTES = 4_096;

  /** A postponed checkpoint is reconsidered after this fraction of the interval. */
  private static final int POSTPONED_SHARE = 4;

  private final long everyBytes;
  private long bytes;
  private long batches;

  CheckpointInterval(long everyBytes) {
    this.everyBytes = everyBytes;
  }

  void count(long entryBytes) {
    bytes += entryBytes;
    batches++;
  }

  boolean isOver(LongSupplier ledgerBytes) {
    if (bytes < everyBytes && batches < BATCHES_MIN) {
      return false;
    }
    long size = ledgerBytes.getAsLong();
    return bytes >= Math.max(everyBytes, size < LARGE_LEDGER_BYTES ? 0 : size)
        || batches >= Math.max(BATCHES_MIN, size / BLOCK_BYTES);
  }

  void postpone() {
    bytes -= bytes / POSTPONED_SHARE;
    batches -= batches / POSTPONED_SHARE;
  }

  void restart() {
    bytes = 0;
    batches = 0;
  }
}
