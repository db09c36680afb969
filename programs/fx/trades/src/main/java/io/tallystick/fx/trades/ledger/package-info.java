/**
 * The desk's representation on the ledger: account names, codes and ids. Pure.
 *
 * <p>Invariant: an id is derived from what its transfer does, so that nothing happens twice.
 */
package io.tallystick.fx.trades.ledger;
