package io.tallystick.pipeline;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.ingress.Admission;

/**
 * The parts of {@link Pipelines}, recovered up to the same batch.
 *
 * @param termBase added to the log's terms in headers; above 0 after a rebuild
 * @param past the lookup with which the ledger was created
 * @param format the format that all replicas can read
 */
public record PipelineParts(
    PipelineSettings settings,
    RecoveredLedger recovered,
    long termBase,
    LedgerPast past,
    SealedBatchStore store,
    Ordering ordering,
    GroupFormat format,
    CheckpointTarget checkpoints,
    Admission admission,
    StampClock clock) {}
