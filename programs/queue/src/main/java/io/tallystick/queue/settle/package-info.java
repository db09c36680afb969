/**
 * The queue on the ledger: enters payments, settles them, and reports. Uses its subpackages, the
 * solver, and the port {@code program.ledger.Ledger}. Keeps no state: every command reads the
 * ledger.
 *
 * <p>Invariant: a payment settles at most once, and only in a chain that settles as a whole.
 */
package io.tallystick.queue.settle;
