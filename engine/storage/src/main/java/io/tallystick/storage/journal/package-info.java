/**
 * The node's connection to Cassandra, for the journals of batches and of policies.
 *
 * <p>Uses {@code persistence.journal}, {@code persistence.childprocess} and {@code storage.folder}.
 * Only the leader writes the journal. Settlement never waits for journal writes, unless the backlog
 * is full.
 */
package io.tallystick.storage.journal;
