/**
 * Takes manual and automatic pay-outs from due to written. A program only says what is payable, and
 * books it.
 *
 * <ol>
 *   <li>Due: a person runs a command, or {@code PayOutRunner} reads a {@code PayOutSchedule}.
 *   <li>Requested: the order, or the advice, waits for a second person.
 *   <li>Booked: {@code PayOuts} runs all checks again, and moves the money. The same chain takes
 *       the id that a withdrawal would take, and enters the pay-out in {@code UnwrittenFiles}.
 *   <li>Written: the booker writes the file. If it has not after a minute, the runner does.
 * </ol>
 */
package io.tallystick.nostro.payout;
