/**
 * The data folder of a node: identity, log, segments, index and checkpoints, and their recovery.
 *
 * <p>Uses {@code persistence}, {@code ordering.log} and {@code storage.replay}. A folder belongs to
 * one process and one history. Damage at or below the forced height is refused, never repaired
 * silently.
 */
package io.tallystick.storage.folder;
