/**
 * Shared parts of the programs' command lines: connection, errors, and a server for demonstrations.
 *
 * <p>Uses {@code program.ledger}, {@code program.remote} and the Java client.
 */
package io.tallystick.program.cli;
