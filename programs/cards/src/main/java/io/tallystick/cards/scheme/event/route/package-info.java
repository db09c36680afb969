/**
 * The events of authorisations that their issuers decide. All are marks with the code of a card
 * message, told apart by the first word of the note. An acceptor's key can write any note, so a
 * malformed one is read as no event.
 */
package io.tallystick.cards.scheme.event.route;
