/**
 * Transfers of the queue: accounts, codes, ids, and the chain that settles a set of payments. Uses
 * {@code settle.payment} and the records of {@code program.ledger}. Pure.
 *
 * <p>Invariant: a chain returns the advancing account to zero, or does not settle.
 */
package io.tallystick.queue.settle.chain;
