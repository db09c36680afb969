/**
 * Verifies a data folder, a journal or an archive without a running node.
 *
 * <p>Uses {@code storage.folder}, {@code storage.journal} and {@code batch.verify}. Every hash is
 * recomputed from the stored bytes. Verification changes nothing.
 */
package io.tallystick.recovery.verify;
