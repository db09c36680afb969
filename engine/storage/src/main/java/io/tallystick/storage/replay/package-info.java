/**
 * Replays sealed batches if the log does not reach back far enough.
 *
 * <p>Uses {@code pipeline}, {@code batch} and {@code persistence}. Each batch is verified before it
 * is used.
 */
package io.tallystick.storage.replay;
