/**
 * Cards whose balances are on the ledger: their state, their authorisations, and the transfers of
 * each message and presentment.
 *
 * <p>Invariants: an authorisation has at most one open hold, and every change of it ends that hold,
 * so of two concurrent changes one fails. A card's balance is that of its account plus that of its
 * debt, which is never positive.
 */
package io.tallystick.cards.scheme.card;
