/**
 * Reads the desk's tables and files of trades, as CSV in any customary format, spreadsheets or
 * JSON. Uses {@code base}, {@code tables} and the packages whose values it makes.
 *
 * <p>Invariant: a cell is read as intended, or refused with its line, column and remedy.
 */
package io.tallystick.fx.load;
