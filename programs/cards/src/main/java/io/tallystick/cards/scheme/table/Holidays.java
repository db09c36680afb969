package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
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

  /** Whether a currency has a shipped calendar, or rows. */
  boolean areKnown(String currency) {
    return ShippedCalendars.CURRENCIES.contains(currency)
        || days.stream().anyMatch(day -> day.currency().equals(currency));
  }

  Stream<String[]> texts() {
    return days.stream()
        .map(
            day -> new String[] {day.currency(), day.date().toString(), day.open() ? "yes" : "no"});
  }
}
