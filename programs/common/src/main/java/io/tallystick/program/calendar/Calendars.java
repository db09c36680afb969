package io.tallystick.program.calendar;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Calendars by currency. Immutable. */
public final class Calendars {

  private final Map<String, HolidayCalendar> byCurrency;

  public Calendars(Collection<HolidayCalendar> calendars) {
    this.byCurrency =
        calendars.stream()
            .collect(Collectors.toUnmodifiableMap(HolidayCalendar::currency, Function.identity()));
  }

  /** Whether a calendar covers that day. */
  public boolean covers(String currency, LocalDate date) {
    HolidayCalendar calendar = byCurrency.get(currency);
    return calendar != null && calendar.covers(date);
  }

  /** The currency's calendar; fails with {@code calendar_missing}. */
  public HolidayCalendar of(String currency) {
    HolidayCalendar calendar = byCurrency.get(currency);
    if (calendar == null) {
      throw missing(currency, "there is no calendar of " + currency);
    }
    return calendar;
  }

  /** Whether the currency is known not to settle on that day. */
  public boolean isClosed(String currency, LocalDate date) {
    HolidayCalendar calendar = byCurrency.get(currency);
    return calendar != null && calendar.isClosed(date);
  }

  /**
   * The first business day from a date on. Without a calendar, every weekday is one, unless it is
   * stated as closed.
   */
  public LocalDate businessDayFrom(String currency, LocalDate date) {
    HolidayCalendar calendar =
        byCurrency.getOrDefault(currency, HolidayCalendar.ofNoYears(currency));
    LocalDate day = date;
    while (!calendar.isBusinessDay(day)) {
      day = day.plusDays(1);
    }
    return day;
  }

  /** The same calendars with stated days. If a day is stated twice, the later statement applies. */
  public Calendars with(Collection<StatedDay> days) {
    Map<String, HolidayCalendar> stated = new HashMap<>(byCurrency);
    for (StatedDay day : days) {
      stated.compute(
          day.currency(),
          (currency, calendar) ->
              (calendar == null ? HolidayCalendar.ofNoYears(currency) : calendar).with(day));
    }
    return new Calendars(stated.values());
  }

  /** The same calendars, in which these currencies settle on that day. */
  public Calendars without(LocalDate holiday, Collection<String> currencies) {
    return new Calendars(
        byCurrency.values().stream()
            .map(one -> currencies.contains(one.currency()) ? one.without(holiday) : one)
            .toList());
  }

  static TallystickException missing(String currency, String reason) {
    return ProgramError.CALENDAR_MISSING.field(
        "currency", currency, reason + ": state the value date instead of a tenor");
  }
}
