package io.tallystick.fx.trades.calendar;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Value dates of tenors before a calendar was corrected. A trade captured again by tenor keeps its
 * first date. Not thread-safe.
 */
public final class FormerDates {
  private final Supplier<List<ValueDates>> calendars;
  private Optional<List<ValueDates>> former = Optional.empty();

  private FormerDates(Supplier<List<ValueDates>> calendars) {
    this.calendars = calendars;
  }

  /** For calendars that were never corrected. */
  public static FormerDates none() {
    return new FormerDates(List::of);
  }

  /**
   * Derives dates from the calendars of this and earlier releases.
   *
   * @param corrections the desk's current and earlier holiday corrections, read on demand
   */
  public static FormerDates of(Supplier<List<List<StatedDay>>> corrections) {
    return new FormerDates(() -> all(corrections.get()));
  }

  /** Whether the tenor yields that date under any calendar that the desk has had. */
  public boolean meant(CurrencyPair pair, LocalDate tradeDate, Tenor tenor, LocalDate date) {
    former = former.or(() -> Optional.of(calendars.get()));
    return former.orElseThrow().stream()
        .anyMatch(dates -> isDate(dates, pair, tradeDate, tenor, date));
  }

  private static List<ValueDates> all(List<List<StatedDay>> corrections) {
    List<ValueDates> all = new ArrayList<>();
    for (Calendars shipped : List.of(ShippedCalendars.read(), ShippedCalendars.former())) {
      all.add(new ValueDates(shipped));
      corrections.forEach(days -> all.add(new ValueDates(shipped.with(days))));
    }
    return all;
  }

  private static boolean isDate(
      ValueDates dates, CurrencyPair pair, LocalDate tradeDate, Tenor tenor, LocalDate date) {
    try {
      return dates.of(pair, tradeDate, tenor).equals(date);
    } catch (TallystickException missing) {
      return false;
    }
  }
}
