package io.tallystick.pipeline;

/**
 * Limits of {@link SteppedPipelines}.
 *
 * @param stages limits of the stages
 * @param bodiesWaitingMax bodies waiting to be batched; beyond it {@code queue_full}
 * @param bodiesPerBatchMax bodies proposed in one step
 */
public record SteppedSettings(StageSettings stages, int bodiesWaitingMax, int bodiesPerBatchMax) {}
