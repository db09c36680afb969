package io.tallystick.fx.trades.calendar;

import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.Calendars;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Finds the holidays that moved a value date. Pure. */
public final class DateMovers {
  private static final String USD = "USD";

  private final Calendars calendars;

  public DateMovers(Calendars calendars) {
    this.calendars = calendars;
  }

  /** A day on which a currency does not settle. */
  public record Holiday(LocalDate date, String currency) {
    @Override
    public String toString() {
      return date + " " + currency;
    }
  }

  /**
   * The holidays that moved a date, by day.
   *
   * @param from the trade date
   * @param derive derives the date from given calendars
   */
  public List<Holiday> of(
      CurrencyPair pair, LocalDate from, Function<ValueDates, LocalDate> derive) {
    LocalDate result = derive.apply(new ValueDates(calendars));
    // The last good day of a month may precede the holidays that determine it.
    LocalDate end = YearMonth.from(result).atEndOfMonth();
    List<Holiday> movers = new ArrayList<>();
    for (LocalDate day = from; !day.isAfter(end); day = day.plusDays(1)) {
      List<String> closed = closed(pair, day);
      if (closed.isEmpty() || result.equals(derive.apply(without(day, closed)))) {
        continue;
      }
      for (String currency : closed) {
        List<String> others = closed.stream().filter(other -> !other.equals(currency)).toList();
        if (others.isEmpty() || result.equals(derive.apply(without(day, others)))) {
          movers.add(new Holiday(day, currency));
        }
      }
    }
    return movers;
  }

  private List<String> closed(CurrencyPair pair, LocalDate day) {
    Set<String> currencies = new LinkedHashSet<>(List.of(pair.base(), pair.quote(), USD));
    return currencies.stream()
        .filter(currency -> calendars.of(currency).holidays().contains(day))
        .toList();
  }

  private ValueDates without(LocalDate day, List<String> currencies) {
    return new ValueDates(calendars.without(day, currencies));
  }
}
