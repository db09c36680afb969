package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/** The shipped calendars, as the table {@code holidays} corrects them. */
final class Holidays {
  private final List<StatedDay> days;

  Holidays(List<Row> rows) {
    HolidayTable table = new HolidayTable();
    this.days = rows.stream().map(row -> day(table, row)).distinct().toList();
  }

  private static StatedDay day(HolidayTable table, Row row) {
    String currency = row.requiredCurrency();
    LocalDate date = row.parsed("date", LocalDate::parse, "a day as YYYY-MM-DD");
    String open = row.required("open");
    try {
      return table.day(currency, date, open);
    } catch (TallystickException e) {
      throw row.malformed(e.field(), e.getMessage());
    }
  }

  Calendars calendars() {
    return ShippedCalendars.read().with(days);
  }

  /** Refuses a currency that has neither a shipped calendar nor rows. */
  void requireKnown(String currency) {
    if (!ShippedCalendars.CURRENCIES.contains(currency)
        && days.stream().noneMatch(day -> day.currency().equals(currency))) {
      throw CardError.HOLIDAYS_MISSING.error(
          "funding: no calendar is shipped for %1$s. List its holidays in holidays.csv, with the columns currency,date,open and rows such as %1$s,2027-01-01,no"
              .formatted(currency));
    }
  }

  Stream<String[]> texts() {
    return days.stream()
        .map(
            day -> new String[] {day.currency(), day.date().toString(), day.open() ? "yes" : "no"});
  }
}
