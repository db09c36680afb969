/**
 * Card clearing's account names, and codes and ids of transfers. All programs access the ledger
 * through {@link io.tallystick.program.ledger.Ledger}.
 *
 * <p>Invariant: the id of a transfer is derived from its business event, so that a repeat changes
 * nothing.
 */
package io.tallystick.cards.scheme.ledger;
