/**
 * A file's presentments on the ledger: their transfers, and how to find them again.
 *
 * <p>Invariants: a presentment is one chain of two transfers, and the same record of the same file
 * under the same tables always has the same ones.
 */
package io.tallystick.cards.scheme.presentment;
