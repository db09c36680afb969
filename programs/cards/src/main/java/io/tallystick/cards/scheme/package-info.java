/**
 * The scheme's tables, formats and events, and its cards, presentments and windows as the ledger
 * stores them. Every other part of the program builds on these.
 */
package io.tallystick.cards.scheme;
