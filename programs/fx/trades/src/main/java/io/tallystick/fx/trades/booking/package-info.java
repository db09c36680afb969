/**
 * Decides and books banks' messages. The way of a trade:
 *
 * <ol>
 *   <li><b>Parse.</b> {@code TradeFile}, {@code Mt300File} or {@code ReportReader} makes a {@code
 *       TradeMessage}.
 *   <li><b>Decide.</b> {@code CaptureRules} tells a new trade from a copy, and {@code ChangeRules}
 *       finds what a change does. {@code Admission} checks what is new.
 *   <li><b>Book.</b> {@code NewTrades} and {@code TradeChanges} submit chains of transfers that
 *       move no money. FIX reports take their certain matches with them; {@code TradeDesk} then
 *       records the other matches that the book has found.
 *   <li><b>Report.</b> A {@code Capture} becomes a row of {@code CapturedFile}, or an
 *       acknowledgement of {@code ReportAcks}.
 * </ol>
 *
 * <p>After a recovery, a trade that misses its cut-off is captured but does not settle until {@code
 * LateTrades} has had it admitted.
 *
 * <p>Invariant: a trade has one capture, one match and one end: the first that the ledger accepted.
 */
package io.tallystick.fx.trades.booking;
