package io.tallystick.fx.trades.calendar;

import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.HolidayCalendar;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Set;
import java.util.function.Predicate;

/** The market conventions for value dates. Pure. */
public final class ValueDates {
  private static final String USD = "USD";
  private static final Set<String> SPOT_AFTER_ONE_DAY = Set.of("CAD", "TRY", "PHP");

  /** Currencies for which New York holidays also interrupt the days to spot. */
  private static final Set<String> STOPPED_BY_NEW_YORK = Set.of("MXN", "ARS", "CLP", "COP");

  private final Calendars calendars;

  public ValueDates(Calendars calendars) {
    this.calendars = calendars;
  }

  /** Whether both currencies settle on a day. A currency without a calendar accepts any day. */
  public boolean isGood(CurrencyPair pair, LocalDate date) {
    return isGood(pair.base(), date) && isGood(pair.quote(), date);
  }

  /** Whether the calendars cover the days around a date. */
  public boolean isDerivable(CurrencyPair pair, LocalDate date) {
    return calendars.covers(pair.base(), date)
        && calendars.covers(pair.quote(), date)
        && calendars.covers(USD, date);
  }

  /** The first day from the given one on which both currencies settle. */
  public LocalDate nextGood(CurrencyPair pair, LocalDate date) {
    return following(date, day -> isGood(pair, day));
  }

  /**
   * The spot date. For a dollar pair, good days of the other currency count; a cross uses the later
   * spot date of its two dollar pairs. Spot is always a good day in New York.
   */
  public LocalDate spot(CurrencyPair pair, LocalDate tradeDate) {
    LocalDate from = TradeDates.weekday(tradeDate);
    if (pair.has(USD)) {
      return spotAgainstDollar(pair.other(USD), from);
    }
    LocalDate base = spotAgainstDollar(pair.base(), from);
    LocalDate quote = spotAgainstDollar(pair.quote(), from);
    return following(base.isAfter(quote) ? base : quote, day -> isDeliverable(pair, day));
  }

  /** The value date of a tenor. */
  public LocalDate of(CurrencyPair pair, LocalDate tradeDate, Tenor tenor) {
    Predicate<LocalDate> good = day -> isDeliverable(pair, day);
    LocalDate from = TradeDates.weekday(tradeDate);
    return switch (tenor.unit()) {
      case TODAY -> following(from, good);
      case TOMORROW -> following(from.plusDays(1), good);
      case SPOT -> spot(pair, from);
      case SPOT_NEXT -> following(spot(pair, from).plusDays(1), good);
      case WEEKS -> following(spot(pair, from).plusWeeks(tenor.count()), good);
      case MONTHS -> months(spot(pair, from), tenor.count(), good);
    };
  }

  /** Months after spot, by the end-of-month and modified following conventions. */
  private static LocalDate months(LocalDate spot, int months, Predicate<LocalDate> good) {
    LocalDate plain = spot.plusMonths(months);
    boolean atEnd = spot.equals(lastGood(YearMonth.from(spot), good));
    LocalDate following = following(plain, good);
    boolean leavesMonth = !YearMonth.from(following).equals(YearMonth.from(plain));
    return atEnd || leavesMonth ? lastGood(YearMonth.from(plain), good) : following;
  }

  private static LocalDate lastGood(YearMonth month, Predicate<LocalDate> good) {
    LocalDate day = month.atEndOfMonth();
    while (!good.test(day)) {
      day = day.minusDays(1);
    }
    return day;
  }

  private static LocalDate following(LocalDate date, Predicate<LocalDate> good) {
    LocalDate day = date;
    while (!good.test(day)) {
      day = day.plusDays(1);
    }
    return day;
  }

  private boolean isGood(String currency, LocalDate date) {
    return !calendars.isClosed(currency, date);
  }

  /** Whether a derived date is good. Unlike a stated date it requires calendars. */
  private boolean isDeliverable(CurrencyPair pair, LocalDate date) {
    return calendars.of(pair.base()).isGood(date)
        && calendars.of(pair.quote()).isGood(date)
        && calendars.of(USD).isGood(date);
  }

  private LocalDate spotAgainstDollar(String currency, LocalDate tradeDate) {
    HolidayCalendar own = calendars.of(currency);
    HolidayCalendar newYork = calendars.of(USD);
    boolean stops = STOPPED_BY_NEW_YORK.contains(currency);
    int days = SPOT_AFTER_ONE_DAY.contains(currency) ? 1 : 2;
    LocalDate day = tradeDate;
    while (days > 0) {
      day = day.plusDays(1);
      if (own.isGood(day) && (!stops || newYork.isGood(day))) {
        days--;
      }
    }
    return following(day, date -> own.isGood(date) && newYork.isGood(date));
  }
}
