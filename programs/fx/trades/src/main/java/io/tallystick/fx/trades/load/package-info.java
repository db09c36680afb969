/**
 * Reads the desk's tables, as CSV in any customary format or as spreadsheets.
 *
 * <p>Invariant: a cell is read as intended, or refused with its line, column and remedy.
 */
package io.tallystick.fx.trades.load;
