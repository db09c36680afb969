/**
 * The events on cardholders' accounts, and those of the acceptor. {@link
 * io.tallystick.cards.scheme.event.cardholder.CardholderEvents} reads them all.
 */
package io.tallystick.cards.scheme.event.cardholder;
