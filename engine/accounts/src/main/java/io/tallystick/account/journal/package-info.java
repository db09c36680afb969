/**
 * Storage of policies and approvals as events: the interface, and files for a single node without
 * Cassandra.
 *
 * <p>Uses {@code persistence.file}; events are opaque bytes. The events of an account stay in
 * order, and an event is durable before it is acknowledged.
 */
package io.tallystick.account.journal;
