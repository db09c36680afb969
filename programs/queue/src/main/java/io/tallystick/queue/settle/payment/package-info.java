/**
 * Payments in the queue, with their states derived from the ledger. Uses {@code base} and the
 * records of {@code program.ledger}. Pure.
 *
 * <p>Invariant: a payment's steps are numbered from 1, and the one that ends it is its last.
 */
package io.tallystick.queue.settle.payment;
