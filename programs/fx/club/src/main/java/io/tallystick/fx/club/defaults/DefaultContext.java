package io.tallystick.fx.club.defaults;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.rates.Rates.Rate;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.HolidayCalendar;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The parts of a desk that the default procedure works with.
 *
 * @param today in the desk's zone
 * @param late the members with an instalment that is not paid at its time
 * @param cash minor units of a currency that pay-outs can draw on
 */
public record DefaultContext(
    History history,
    Steps steps,
    PositionReader balances,
    Calendars calendars,
    Supplier<LocalDate> today,
    Supplier<Set<String>> late,
    ToLongFunction<String> cash) {

  Ledger ledger() {
    return balances.ledger();
  }

  DeskTables tables() {
    return balances.tables();
  }

  /**
   * Books entries as one step.
   *
   * @param plan called again whenever another desk was first
   * @return false if the plan was empty
   */
  boolean take(String what, Supplier<Entries> plan) {
    return steps.take(
        what,
        attempt -> {
          Entries entries = plan.get();
          if (!entries.accounts().isEmpty()) {
            ledger().open(entries.accounts());
          }
          return Optional.of(new Steps.Step(Turn.Kind.DEFAULT, what, rows(entries, attempt)))
              .filter(step -> !step.rows().isEmpty());
        });
  }

  /** The rows of entries for the next step. */
  List<Posting> rows(Entries entries, int attempt) {
    return entries.rows(history.turns().last() + 1, attempt);
  }

  /** The open value dates whose close has not run, earliest first. */
  Stream<LocalDate> runningDays() {
    return history.turns().open().stream().filter(day -> !book().held().contains(day));
  }

  /** A bank's debts by account. They are negative, and part of its position. */
  Map<String, Balances> debts(String bank) {
    return ledger()
        .balances(currencies().stream().map(one -> Accounts.debt(bank, one)).toList(), Ledger.NOW);
  }

  DefaultBook book() {
    return DefaultHistory.bookOf(history);
  }

  SortedSet<String> members() {
    return new TreeSet<>(tables().members().keySet());
  }

  SortedSet<String> currencies() {
    return new TreeSet<>(tables().instalments().keySet());
  }

  /** Without those that have left the tables(). */
  List<String> defaulters() {
    return book().defaulters().stream().filter(tables().members()::containsKey).toList();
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
    return tables()
        .rates()
        .find(currency, balances.now())
        .orElseThrow(
            () ->
                refused(
                    DeskError.RATE_MISSING.code(),
                    currency + " has no rate: load one with rates.csv"));
  }

  BigDecimal units(long minor, String currency) {
    return BigDecimal.valueOf(minor, scale(currency));
  }

  int scale(String currency) {
    return balances.scales().of(currency);
  }

  long minor(BigDecimal units, String currency) {
    return units.movePointRight(scale(currency)).longValueExact();
  }

  String text(String currency, long minor) {
    return balances.text(currency, minor);
  }

  static TallystickException refused(String code, String message) {
    return TallystickException.of(ErrorKind.UNPROCESSABLE, code, message);
  }

  /** The latest value date whose close has run, even if a short bank keeps it open. */
  Optional<LocalDate> lastEnded() {
    return Stream.of(history.turns().closed(), book().held())
        .filter(days -> !days.isEmpty())
        .map(NavigableSet::last)
        .max(Comparator.naturalOrder());
  }
}
