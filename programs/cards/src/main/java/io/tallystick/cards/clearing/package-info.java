/**
 * Clearing decisions: the transfers of a record, and the interpretation of the ledger's results.
 *
 * <p>Uses {@code fee}, {@code table}, {@code file} and {@code ledger}; submits nothing itself.
 * Invariants: a presentment is one chain of two transfers, and the same record of the same file
 * under the same tables always has the same ones.
 */
package io.tallystick.cards.clearing;
