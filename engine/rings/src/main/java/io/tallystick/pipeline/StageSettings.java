package io.tallystick.pipeline;

import java.util.OptionalInt;

/**
 * Limits of the stages, for both {@link Pipelines} and {@link SteppedPipelines}.
 *
 * @param readsWaitingMax reads waiting for the apply stage
 * @param readsPerSlice reads served between two batches
 * @param proposalsInFlightMax proposals in flight
 * @param unitBytes size of entries that closes a journal unit
 * @param unitAgeMaxMs age of its first batch that closes a journal unit
 * @param checkpointLogBytes bytes of log between two checkpoints
 * @param checkpointPagesPerSlice pages copied in one step of the apply stage
 * @param pendingsMax limit on open pending transfers while the node leads; empty to follow the heap
 * @param heapBytes memory for accounts and open pending transfers
 */
public record StageSettings(
    int readsWaitingMax,
    int readsPerSlice,
    int proposalsInFlightMax,
    long unitBytes,
    long unitAgeMaxMs,
    long checkpointLogBytes,
    int checkpointPagesPerSlice,
    OptionalInt pendingsMax,
    long heapBytes) {}
