package io.tallystick.fx.trades.load;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Converts rows of a table to values. Every refusal names the line. */
public final class Lines {

  private static final Pattern ZEROS = Pattern.compile("\\.0+$");

  private Lines() {}

  /** Reads a whole table; fails at the first invalid row. */
  static <T> List<T> read(Path file, List<Column> columns, ReadOptions form, Function<Row, T> read)
      throws IOException {
    List<T> values = new ArrayList<>();
    try (TableReader table = TableReader.open(file, columns, form)) {
      for (Row row = table.next(); row != null; row = table.next()) {
        values.add(at(row, "line " + row.line(), read));
      }
    }
    return values;
  }

  /**
   * Converts one row. A refusal is prefixed with the row's place and the cell.
   *
   * @param place such as {@code line 3}
   */
  public static <T> T at(Row row, String place, Function<Row, T> read) {
    try {
      return read.apply(row);
    } catch (TallystickException e) {
      boolean hasCell = e.field() != null && !e.field().isEmpty();
      String cell = hasCell ? ", " + e.field() + " \"" + e.value() + "\"" : "";
      throw e.withMessage(place + cell + ": " + row.reason(e));
    }
  }

  /** Programs write whole numbers as {@code 1500.0}. */
  static String whole(String number) {
    return ZEROS.matcher(number).replaceFirst("");
  }

  /** The refusal of a row with a repeated key. */
  static TallystickException repeated(String column, String value) {
    return ProgramError.ROW_REPEATED.field(
        column, value, "it is in the table twice: remove one of the rows");
  }

  static TallystickException missing(String column, String remedy) {
    return ProgramError.FIELD_MISSING.field(column, "", remedy);
  }

  static TallystickException invalid(String column, String value, String rule) {
    return ProgramError.VALUE_INVALID.field(column, value, rule);
  }
}
