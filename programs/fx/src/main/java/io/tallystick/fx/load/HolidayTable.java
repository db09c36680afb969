package io.tallystick.fx.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The table {@code holidays}: corrections to the calendars of settlement days. */
public final class HolidayTable {
  private record Key(String currency, LocalDate date) {}

  private final Map<Key, Boolean> seen = new HashMap<>();

  private HolidayTable() {}

  /** The corrections in a desk's tables; empty without this table. */
  public static List<StatedDay> of(TableFiles files) throws IOException {
    return files.names().contains(TableFiles.HOLIDAYS)
        ? files.read(TableFiles.HOLIDAYS, TableColumns.HOLIDAYS, new HolidayTable()::day)
        : List.of();
  }

  /** The corrections in a text written by {@link TableFiles#text}. */
  public static List<StatedDay> of(String text) {
    HolidayTable table = new HolidayTable();
    List<StatedDay> days = new ArrayList<>();
    try (TableReader rows =
        TableReader.open(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            TableColumns.HOLIDAYS,
            TableFiles.PLAIN)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        days.add(table.day(row));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return days;
  }

  /**
   * Fails with {@code currency_unknown} if neither the desk nor the shipped calendars have a row's
   * currency: it would have no effect.
   *
   * @param currencies of the desk
   */
  static void requireKnown(TableFiles files, Set<String> currencies) throws IOException {
    files.read(
        TableFiles.HOLIDAYS,
        TableColumns.HOLIDAYS,
        row -> {
          String currency = row.required("currency");
          if (!currencies.contains(currency) && !ShippedCalendars.CURRENCIES.contains(currency)) {
            throw TallystickException.field(
                ErrorKind.INVALID,
                "currency_unknown",
                "currency",
                currency,
                files.fileName("currencies") + " does not list this currency");
          }
          return currency;
        });
  }

  private StatedDay day(Row row) {
    row.required("date");
    StatedDay day =
        new StatedDay(row.required("currency"), row.date("date"), isOpen(row.required("open")));
    Boolean before = seen.put(new Key(day.currency(), day.date()), day.open());
    if (before != null && before != day.open()) {
      throw Lines.repeated("date", day.date().toString());
    }
    return day;
  }

  private static boolean isOpen(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "yes", "y", "true", "1" -> true;
      case "no", "n", "false", "0" -> false;
      default ->
          throw Lines.invalid("open", text, "yes if the currency settles on that day, or no");
    };
  }
}
