package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import io.tallystick.tables.Column.Kind;
import io.tallystick.tables.RawRow.CellKind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Converts the cells of one table to their normal form, using the formats found in the first pass.
 */
final class CellReader {
  private static final Pattern SHORTENED =
      Pattern.compile("[0-9]([.,][0-9]+)?[eE]\\+[0-9]+|[0-9][.,][0-9]{3,}[eE][0-9]+|#{3,}");
  private static final Pattern THOUSANDS = Pattern.compile("[1-9][0-9]{0,2}[.,]000");
  private static final Pattern WHOLE_WITH_FRACTION = Pattern.compile("([0-9]+)[.,]0+");

  private static final String TOO_MANY_CELLS = "; enclose cells that contain a separator in quotes";
  private static final String TOO_FEW_CELLS =
      "; a spreadsheet omits separators after the last filled column: make sure the last column is"
          + " always filled";

  private final List<Column> columns;
  private final Header header;
  private final boolean isText;
  private final Map<String, Integer> byName = new HashMap<>();
  private final AmountColumn[] amounts;
  private final DateColumn[] dates;
  private final SwallowedRows swallowed;

  CellReader(List<Column> columns, Header header, TableFile file, ReadOptions options) {
    this.columns = columns;
    this.header = header;
    this.isText = file.form().isText();
    this.amounts = new AmountColumn[columns.size()];
    this.dates = new DateColumn[columns.size()];
    this.swallowed = new SwallowedRows(columns, header, file.form().separator());
    for (int i = 0; i < columns.size(); i++) {
      byName.put(columns.get(i).name(), i);
      Column column = columns.get(i);
      if (column.kind() == Kind.AMOUNT) {
        amounts[i] = new AmountColumn(column, options.decimal());
      } else if (column.kind() == Kind.DATE) {
        dates[i] = new DateColumn(column, options.dateOrder());
      }
    }
  }

  /** Takes a row into account in the first pass, unless its cells may be in the wrong columns. */
  void see(RawRow row) {
    if (shapeProblem(row) != null) {
      return;
    }
    for (int i = 0; i < amounts.length; i++) {
      int place = header.place(i);
      if (place == Header.ABSENT || row.kind(place) != CellKind.TEXT) {
        continue;
      }
      if (amounts[i] != null) {
        amounts[i].see(row.cell(place));
      } else if (dates[i] != null) {
        dates[i].see(row.cell(place));
      }
    }
  }

  /** Fails unless the row has exactly one cell per column. */
  void checkShape(RawRow row) {
    String problem = shapeProblem(row);
    if (problem != null) {
      throw Refusal.row(TableError.ROW_MALFORMED, row.line(), problem);
    }
  }

  private String shapeProblem(RawRow row) {
    if (row.problem() != null) {
      return row.problem();
    }
    int filled = row.cells();
    while (filled > header.width() && row.isBlank(filled - 1)) {
      filled--;
    }
    if (filled > header.width() || (isText && filled < header.width())) {
      return filled
          + " cells, but the header has "
          + header.width()
          + (filled > header.width() ? TOO_MANY_CELLS : TOO_FEW_CELLS);
    }
    return isText && swallowed.areIn(row)
        ? "a quoted cell contains lines that look like rows; correct the quote before or after it"
        : null;
  }

  /** The cell as written. */
  String raw(RawRow row, String column) {
    int place = header.place(index(column));
    return place == Header.ABSENT ? "" : row.cell(place);
  }

  /** The cell in its normal form; empty for an empty cell. */
  String clean(RawRow row, String name) {
    int index = index(name);
    int place = header.place(index);
    if (place == Header.ABSENT) {
      return "";
    }
    String text = Spaces.strip(row.cell(place));
    if (text.isEmpty()) {
      return text;
    }
    CellKind is = row.kind(place);
    if (is == CellKind.ERROR) {
      throw Refusal.cell(
          TableError.CELL_ERROR,
          row.line(),
          name,
          text,
          text.startsWith(SheetRows.FORMULA)
              ? "a formula without a result; open the file in a spreadsheet and save it there"
              : "a spreadsheet error; correct the formula");
    }
    Column column = columns.get(index);
    return switch (column.kind()) {
      case TEXT -> is == CellKind.LONG_NUMBER ? fail(digitsLost(row, name, text)) : text;
      case NAME -> name(row, name, text, is);
      case CODE -> code(row, name, text, is);
      case CURRENCY -> Spaces.plain(text).toUpperCase(Locale.ROOT);
      case DATE -> dates[index].clean(row.line(), text, is);
      case AMOUNT -> amounts[index].clean(row.line(), text, is, () -> currency(row, column));
    };
  }

  private int index(String column) {
    Integer index = byName.get(column);
    if (index == null) {
      throw new IllegalArgumentException("column '" + column + "' was not declared");
    }
    return index;
  }

  private static String name(RawRow row, String column, String text, CellKind is) {
    if (is == CellKind.TEXT && isDigits(text)) {
      return text;
    }
    if (is == CellKind.TEXT && Character.isLetter(text.charAt(0))) {
      return Spaces.composed(text);
    }
    if (is == CellKind.LONG_NUMBER || SHORTENED.matcher(text).matches()) {
      throw digitsLost(row, column, text);
    }
    if (is == CellKind.DATE || (is == CellKind.TEXT && isWholeWithFraction(text))) {
      throw Refusal.cell(
          TableError.NAME_UNCLEAR,
          row.line(),
          column,
          text,
          "a program converted this to a "
              + (is == CellKind.DATE ? "date" : "decimal number")
              + "; enter the original value in a text column");
    }
    return Spaces.composed(text);
  }

  private static String code(RawRow row, String column, String text, CellKind is) {
    if (is == CellKind.DATE || is == CellKind.LONG_NUMBER) {
      throw Refusal.cell(
          TableError.CODE_MALFORMED,
          row.line(),
          column,
          text,
          "expected a small whole number or a word");
    }
    if (isDigits(text)) {
      return text;
    }
    String plain = Spaces.plain(text);
    // Three zeros may be thousands, so the reader of the code refuses them.
    return isWholeWithFraction(plain) && !THOUSANDS.matcher(plain).matches()
        ? WHOLE_WITH_FRACTION.matcher(plain).replaceFirst("$1")
        : plain;
  }

  /** Fast path for most ids and codes. */
  private static boolean isDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private static boolean isWholeWithFraction(String text) {
    return text.charAt(text.length() - 1) == '0' && WHOLE_WITH_FRACTION.matcher(text).matches();
  }

  private String currency(RawRow row, Column amount) {
    return amount.currencyColumn() == null ? "" : clean(row, amount.currencyColumn());
  }

  private static TallystickException digitsLost(RawRow row, String column, String text) {
    return Refusal.cell(
        TableError.DIGITS_LOST,
        row.line(),
        column,
        text,
        "spreadsheets keep only 15 digits of a number; format the column as text and enter the"
            + " number again from its source");
  }

  private static String fail(TallystickException refusal) {
    throw refusal;
  }
}
