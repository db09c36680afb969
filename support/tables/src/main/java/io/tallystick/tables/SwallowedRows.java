package io.tallystick.tables;

import io.tallystick.tables.AmountText.Shape;
import io.tallystick.tables.Column.Kind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Detects rows that two stray quotes have turned into one cell. A quoted cell may span several
 * lines, but none of them looks like a row of the table.
 */
final class SwallowedRows {
  private static final Pattern LINE_BREAK = Pattern.compile("\r\n|\r|\n");

  private final List<Column> columns;
  private final Header header;
  private final Pattern separator;

  SwallowedRows(List<Column> columns, Header header, String separator) {
    this.columns = columns;
    this.header = header;
    this.separator = Pattern.compile(Pattern.quote(separator));
  }

  /** Whether a line of a row, other than its first, looks like a row. */
  boolean areIn(RawRow row) {
    String text = row.text();
    if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) {
      return false;
    }
    return LINE_BREAK.splitAsStream(text).skip(1).anyMatch(this::isRow);
  }

  private boolean isRow(String line) {
    String[] cells = separator.split(line, -1);
    if (cells.length != header.width()) {
      return false;
    }
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).isRequired() && !fits(columns.get(i).kind(), cells[header.place(i)])) {
        return false;
      }
    }
    return true;
  }

  /** Quick check whether a cell can contain a value of this kind. */
  private static boolean fits(Kind kind, String cell) {
    String text = Spaces.strip(cell);
    return kind == Kind.AMOUNT
        ? AmountText.of(text).shape() != Shape.MALFORMED
        : !text.isEmpty() && (kind == Kind.TEXT || text.indexOf(' ') < 0);
  }
}
