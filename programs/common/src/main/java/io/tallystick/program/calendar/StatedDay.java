package io.tallystick.program.calendar;

import java.time.LocalDate;

/** Overrides the calendar for one day: whether the currency settles. */
public record StatedDay(String currency, LocalDate date, boolean open) {}
