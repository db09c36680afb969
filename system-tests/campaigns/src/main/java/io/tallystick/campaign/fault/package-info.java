/**
 * Faults other than a kill: damaged files, a full disk, a read-only folder, a suspended Cassandra.
 * The node must repair each one from durable data, or refuse to start with a clear message.
 */
package io.tallystick.campaign.fault;
