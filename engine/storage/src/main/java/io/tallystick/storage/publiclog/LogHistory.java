package io.tallystick.storage.publiclog;

import io.tallystick.persistence.segment.SealedBatchStore;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The history that a node publishes.
 *
 * @param epoch increases with each rebuild
 * @param safeHeight the last batch that a rebuild would restore; 0 for none
 * @param sealedBarrier completes once the store contains everything that the group has settled so
 *     far
 */
public record LogHistory(
    SealedBatchStore store,
    long epoch,
    LongSupplier safeHeight,
    Supplier<? extends CompletionStage<?>> sealedBarrier) {}
