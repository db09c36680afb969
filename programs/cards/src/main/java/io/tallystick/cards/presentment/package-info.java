/**
 * A file's presentments on the ledger: whether a record clears, its transfers, and how to find them
 * again.
 *
 * <p>Invariants: a presentment is one chain of two transfers, and the same record of the same file
 * under the same tables always has the same ones.
 */
package io.tallystick.cards.presentment;
