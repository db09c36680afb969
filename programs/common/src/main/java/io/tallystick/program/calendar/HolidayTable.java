package io.tallystick.program.calendar;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the rows of one table {@code holidays}, which corrects the calendars of settlement days.
 * The row {@code EUR,2026-12-24,no} closes a day, and {@code yes} opens one.
 */
public final class HolidayTable {
  public static final List<Column> COLUMNS =
      List.of(Column.currency("currency"), Column.date("date"), Column.text("open"));

  private record Key(String currency, LocalDate date) {}

  private final Map<Key, Boolean> seen = new HashMap<>();

  /** The corrections in a stored table. */
  public static List<StatedDay> of(String text) {
    HolidayTable table = new HolidayTable();
    List<StatedDay> days = new ArrayList<>();
    InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    try (TableReader rows = TableReader.open(in, COLUMNS, ReadOptions.AUTOMATIC)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        days.add(table.day(row));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return days;
  }

  /** The next row of a file with the {@link #COLUMNS}. */
  public StatedDay day(Row row) {
    row.required("date");
    return day(row.required("currency"), row.date("date"), row.required("open"));
  }

  /**
   * The next row, from its cells.
   *
   * @throws TallystickException with the field, if {@code open} is neither yes nor no, or if an
   *     earlier row states the opposite
   */
  public StatedDay day(String currency, LocalDate date, String open) {
    StatedDay day = new StatedDay(currency, date, isOpen(open));
    Boolean before = seen.put(new Key(currency, date), day.open());
    if (before != null && before != day.open()) {
      throw ProgramError.ROW_REPEATED.field(
          "date", date.toString(), "it is in the table twice: remove one of the rows");
    }
    return day;
  }

  private static boolean isOpen(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "yes", "y", "true", "1" -> true;
      case "no", "n", "false", "0" -> false;
      default ->
          throw ProgramError.VALUE_INVALID.field(
              "open", text, "yes if the currency settles on that day, or no");
    };
  }
}
