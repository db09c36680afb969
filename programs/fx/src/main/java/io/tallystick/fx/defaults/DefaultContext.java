package io.tallystick.fx.defaults;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.defaults.book.DefaultBook;
import io.tallystick.fx.history.History;
import io.tallystick.fx.load.DeskTables;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.fx.position.Positions;
import io.tallystick.fx.risk.Rates.Rate;
import io.tallystick.fx.risk.RiskReport;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.HolidayCalendar;
import io.tallystick.program.ledger.Ledger;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The parts of a desk that the default procedure reads.
 *
 * @param today in the desk's zone
 * @param late the members with an instalment that is not paid at its time
 * @param cash minor units of a currency that pay-outs can draw on
 */
public record DefaultContext(
    Ledger ledger,
    History history,
    PositionReader balances,
    DeskTables tables,
    Scales scales,
    Calendars calendars,
    Supplier<LocalDate> today,
    Supplier<Set<String>> late,
    ToLongFunction<String> cash) {

  DefaultBook book() {
    return history.turns().defaults();
  }

  SortedSet<String> members() {
    return new TreeSet<>(tables.members().keySet());
  }

  SortedSet<String> currencies() {
    return new TreeSet<>(tables.instalments().keySet());
  }

  /** Without those that have left the tables. */
  List<String> defaulters() {
    return book().defaulters().stream().filter(tables.members()::containsKey).toList();
  }

  boolean isShort(Positions positions, String bank) {
    return currencies().stream().anyMatch(currency -> positions.of(bank).balance(currency) < 0);
  }

  /** Minor units of a defaulter's short position and unrecovered losses, less its balance. */
  long owed(Positions positions, String bank, String currency) {
    return Math.max(0, book().unrecovered(bank, currency) - positions.of(bank).balance(currency));
  }

  /** Without a calendar of the currency, the next weekday that is not a stated holiday. */
  LocalDate nextSettlementDay(String currency, LocalDate after) {
    LocalDate day = after.plusDays(1);
    while (calendars.isClosed(currency, day)
        || (!calendars.covers(currency, day) && HolidayCalendar.isWeekend(day))) {
      day = day.plusDays(1);
    }
    return day;
  }

  /** Today, or the latest value date that was opened if that is later. */
  LocalDate latestDay() {
    TreeSet<LocalDate> days = new TreeSet<>(history.turns().open());
    days.add(today.get());
    days.addAll(history.turns().closed().tailSet(days.last()));
    return days.last();
  }

  Rate rate(String currency) {
    return tables
        .rates()
        .find(currency, balances.now())
        .orElseThrow(
            () ->
                refused(
                    RiskReport.RATE_MISSING, currency + " has no rate: load one with rates.csv"));
  }

  BigDecimal units(long minor, String currency) {
    return BigDecimal.valueOf(minor, scales.of(currency));
  }

  long minor(BigDecimal units, String currency) {
    return units.movePointRight(scales.of(currency)).longValueExact();
  }

  String text(String currency, long minor) {
    return balances.text(currency, minor);
  }

  static TallystickException refused(String code, String message) {
    return TallystickException.of(ErrorKind.UNPROCESSABLE, code, message);
  }
}
