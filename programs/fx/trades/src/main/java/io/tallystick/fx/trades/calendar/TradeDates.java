package io.tallystick.fx.trades.calendar;

import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.HolidayCalendar;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;

/**
 * Derives trade dates. They roll at 17:00 in New York, the end of the market's day; for NZD/USD at
 * 07:00 in Auckland, its start.
 */
public final class TradeDates {
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
  private static final ZoneId AUCKLAND = ZoneId.of("Pacific/Auckland");
  private static final LocalTime NEW_YORK_ROLL = LocalTime.of(17, 0);
  private static final LocalTime AUCKLAND_ROLL = LocalTime.of(7, 0);

  private TradeDates() {}

  /** The trade date at a moment. Weekends belong to Monday. */
  public static LocalDate at(CurrencyPair pair, Instant moment) {
    boolean auckland = pair.has("NZD") && pair.has("USD");
    var local = moment.atZone(auckland ? AUCKLAND : NEW_YORK).toLocalDateTime();
    LocalDate date = local.toLocalDate();
    if (auckland && local.toLocalTime().isBefore(AUCKLAND_ROLL)) {
      date = date.minusDays(1);
    } else if (!auckland && !local.toLocalTime().isBefore(NEW_YORK_ROLL)) {
      date = date.plusDays(1);
    }
    return weekday(date);
  }

  /** The date itself, or the Monday after it. */
  static LocalDate weekday(LocalDate date) {
    return HolidayCalendar.isWeekend(date)
        ? date.with(TemporalAdjusters.next(DayOfWeek.MONDAY))
        : date;
  }
}
