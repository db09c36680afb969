/**
 * What the desk records on the ledger. Each event derives its id, prints its note and parses it; no
 * other package reads a note. Pure.
 */
package io.tallystick.fx.trades.event;
