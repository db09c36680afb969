/**
 * An archive of a batch store: numbered packs that are written once and never changed.
 *
 * <p>A pack holds what all families of the store gained between two durable heights, in blocks that
 * can be read singly, so the archive is both the backup and the home of old history. Its layout is
 * in {@link io.tallystick.persistence.archive.PackHead}. The classes start no threads.
 */
package io.tallystick.persistence.archive;
