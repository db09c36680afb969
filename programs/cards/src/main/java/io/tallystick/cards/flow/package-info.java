/**
 * Processes files and windows on the ledger: what is read, what is submitted, and in which order,
 * so that a program killed at any point can continue after a restart.
 *
 * <p>Uses all packages with decisions, and {@code ledger}; not HTTP, the command line or the clock.
 * Invariant: all state is in the ledger.
 */
package io.tallystick.cards.flow;
