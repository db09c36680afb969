/**
 * Decides what a bank's report means: which lines of its statements are new, which reports are one
 * payment, and which credit a reversal takes back. Pure: nothing here reads or writes the ledger.
 *
 * <p>{@link BookingDays} applies the rule for statements:
 *
 * <ol>
 *   <li>{@link LineDates} divides the stored statements into booking days.
 *   <li>{@link FitRule} compares two statements of one format, and {@link Tally} counts their
 *       lines.
 *   <li>{@link BookingDay} compares each format with what is booked.
 *   <li>{@link DayBalance} and {@link MissingStatements} find the gaps.
 * </ol>
 */
package io.tallystick.nostro.match;
