package io.tallystick.pipeline;

import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.commit.LedgerPast;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The parts of {@link SteppedPipelines}, recovered up to the same batch.
 *
 * @param past the lookup with which the ledger was created
 * @param format the format that all replicas can read
 * @param salts source of the entries' salts
 * @param checkpoints stores checkpoints
 * @param background commits a checkpoint in a later step
 * @param nanoTime monotonic clock, nanoseconds
 * @param watcher receives what is applied and sealed
 */
public record SteppedParts(
    SteppedSettings settings,
    SteppedSlots slots,
    RecoveredLedger recovered,
    LedgerPast past,
    SealedBatchStore store,
    Ordering ordering,
    GroupFormat format,
    RandomGenerator salts,
    CheckpointTarget checkpoints,
    Executor background,
    StampClock clock,
    LongSupplier nanoTime,
    Watcher watcher) {

  /** Receives every batch of a node. */
  public interface Watcher {
    /**
     * An entry was applied.
     *
     * @param height of the resulting batch; 0 if there is none
     * @param output of the batch, valid until the next one is applied
     */
    void applied(CommittedEntry entry, long height, ApplyOutput output);

    /** A batch was sealed; the hash is valid until the next one is sealed. */
    void sealed(BatchHeader header, byte[] hash);
  }
}
