/**
 * The events of card clearing, each with its transfer's code, id and note. No other package reads a
 * note.
 */
package io.tallystick.cards.scheme.event;
