/**
 * Settles matched trades payment versus payment: which of them can settle and in which order, the
 * chain that moves their money, and what to do when the ledger refuses a row. Uses {@code
 * fx.desk.history}, {@code fx.desk.position}, {@code fx.desk.turn}, {@code fx.trade} and {@code
 * fx.risk}.
 *
 * <p>Invariant: after every trade of a body all tests hold for both banks, so they hold after the
 * body, too.
 */
package io.tallystick.fx.desk.settle;
