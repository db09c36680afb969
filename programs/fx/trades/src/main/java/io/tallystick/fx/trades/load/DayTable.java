package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.calendar.DayHours;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.program.calendar.TimeText;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The table {@code day}. */
public final class DayTable {
  private DayTable() {}

  /** The desk's hours; empty if the table is missing or has no row. */
  public static Optional<DayHours> read(TableFiles files) throws IOException {
    List<DayHours> rows = files.readIfThere(TableFiles.DAY, TableColumns.DAY, DayTable::hours);
    if (rows.size() > 1) {
      throw TableFiles.refused(
          DeskError.TABLE_MALFORMED,
          files.fileName(TableFiles.DAY),
          "it has at most one row below the header");
    }
    return rows.stream().findFirst();
  }

  private static DayHours hours(Row row) {
    LocalTime opens = parsed(row, "opens", TimeText::time, "a time such as 07:00");
    LocalTime closes = parsed(row, "closes", TimeText::time, "a time such as 17:00");
    if (!opens.isBefore(closes)) {
      throw Lines.invalid("closes", row.text("closes"), "a time after opens, on the same date");
    }
    return new DayHours(
        opens, closes, parsed(row, "zone", ZoneId::of, "a zone such as Europe/Berlin"));
  }

  static <T> T parsed(Row row, String column, Function<String, T> parse, String rule) {
    try {
      return parse.apply(row.required(column));
    } catch (DateTimeException e) {
      throw Lines.invalid(column, row.text(column), rule);
    }
  }
}
