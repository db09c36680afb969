/**
 * Value dates: the roll of the trade date, spot, tenors and cut-offs. Pure; times come in as
 * arguments.
 *
 * <p>Invariant: a date that follows from a tenor is good for both currencies and in New York.
 */
package io.tallystick.fx.trades.calendar;
