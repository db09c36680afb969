/**
 * Captures, matches and ends trades on the ledger, in large requests of transfers that move no
 * money. Uses {@code fx.history}, {@code fx.trade}, {@code fx.load} and {@code fx.ledger}.
 *
 * <p>Invariant: a trade has one capture, one match and one end: the first that the ledger accepted.
 */
package io.tallystick.fx.trade.booking;
