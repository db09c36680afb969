/**
 * Decides the messages of cards whose balances are on the ledger. Begin at {@link
 * io.tallystick.cards.authorisation.kept.Authoriser}.
 */
package io.tallystick.cards.authorisation.kept;
