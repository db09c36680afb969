/**
 * The ledger on a server, through the Java client.
 *
 * <p>Uses {@code program.ledger} and {@code client}. It caches only what it has read from the
 * ledger.
 */
package io.tallystick.program.remote;
