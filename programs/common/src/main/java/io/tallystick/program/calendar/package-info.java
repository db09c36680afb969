/**
 * Business days of each currency's settlement system: shipped calendars, and days that a desk
 * states itself; also the pauses between runs of a server. All but {@link
 * io.tallystick.program.calendar.ShippedCalendars} is pure.
 *
 * <p>Invariant: a year without a calendar is refused with {@code calendar_missing}, never treated
 * as free of holidays.
 */
package io.tallystick.program.calendar;
