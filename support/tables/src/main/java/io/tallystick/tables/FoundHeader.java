package io.tallystick.tables;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The best candidate for the header row.
 *
 * @param header the row matched with the program's columns, or null
 * @param line its line, from 1
 */
record FoundHeader(Header header, long line) {
  private static final FoundHeader NONE = new FoundHeader(null, 0);

  /**
   * Searches the first rows for a header. The first one that has all required columns wins;
   * otherwise the best match, for the error message.
   */
  static FoundHeader in(RowSource rows, List<Column> columns) throws IOException {
    FoundHeader best = NONE;
    int seen = 0;
    while (seen < TableLimits.HEADER_ROWS_MAX) {
      RawRow row = rows.next();
      if (row == null) {
        break;
      }
      if (row.isBlank()) {
        continue;
      }
      seen++;
      if (row.problem() == null) {
        FoundHeader candidate = new FoundHeader(new Header(columns, row), row.line());
        if (candidate.isBetterThan(best)) {
          best = candidate;
        }
        if (best.isWhole()) {
          break;
        }
      }
    }
    return best;
  }

  /** Whether it matches more columns than another candidate. */
  boolean isBetterThan(FoundHeader other) {
    return found() > other.found()
        || (isWhole() && !other.isWhole())
        || (header != null && other.header == null);
  }

  private int found() {
    return header == null ? 0 : header.found();
  }

  /** Whether all required columns are present. */
  boolean isWhole() {
    return header != null && header.isWhole();
  }

  /**
   * The header, if it is usable.
   *
   * @throws io.tallystick.base.TallystickException code {@code columns_invalid}
   */
  Header orRefuse(List<Column> columns) {
    List<String> needed = columns.stream().filter(Column::isRequired).map(Column::name).toList();
    if (found() == 0) {
      String why =
          header == null
              ? "the file is empty, or none of its rows can be read"
              : "no header found in the first "
                  + TableLimits.HEADER_ROWS_MAX
                  + " rows; if the separator is not , ; | or a tab, set --separator";
      throw TableError.COLUMNS_INVALID.error(why + ". Required: " + String.join(",", needed));
    }
    List<String> problems = new ArrayList<>();
    header.missing().forEach(name -> problems.add("'" + name + "' is missing"));
    problems.addAll(header.problems());
    if (!problems.isEmpty()) {
      throw TableError.COLUMNS_INVALID.error(
          "header in line "
              + line
              + ": "
              + String.join("; ", problems)
              + ". Required: "
              + String.join(",", needed));
    }
    return header;
  }
}
