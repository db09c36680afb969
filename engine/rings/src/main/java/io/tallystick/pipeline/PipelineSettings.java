package io.tallystick.pipeline;

/**
 * Limits of {@link Pipelines}.
 *
 * @param stages limits of the stages
 * @param ingressSlots bodies waiting to be batched
 * @param queuedBytesMax size of these bodies
 * @param commitSlots settled entries between the log and the sealed batches
 * @param spinning whether the rings yield instead of parking
 */
public record PipelineSettings(
    StageSettings stages,
    int ingressSlots,
    long queuedBytesMax,
    int commitSlots,
    boolean spinning) {}
