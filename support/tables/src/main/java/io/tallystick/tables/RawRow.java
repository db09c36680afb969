package io.tallystick.tables;

/**
 * A row as it appears in the file. Cells are extracted on demand, so unused columns cost nothing.
 */
final class RawRow {
  /** Type of a cell, as the spreadsheet declares it. */
  enum CellKind {
    TEXT,
    /** A number; its text has digits and at most one point. */
    NUMBER,
    /** A number with more digits than a spreadsheet keeps. */
    LONG_NUMBER,
    /** A date or time in ISO 8601. */
    DATE,
    /** An error such as {@code #DIV/0!}. */
    ERROR
  }

  private final long line;
  private final String text;
  private final int[] bounds;
  private final CellKind[] kinds;
  private final String problem;

  /**
   * @param line first line of the row, from 1
   * @param text without its line end
   * @param bounds start and end offset of each cell, without quotes
   * @param kinds types of the cells; null if all are text
   * @param problem why the row cannot be read, or null
   */
  RawRow(long line, String text, int[] bounds, CellKind[] kinds, String problem) {
    this.line = line;
    this.text = text;
    this.bounds = bounds;
    this.kinds = kinds;
    this.problem = problem;
  }

  long line() {
    return line;
  }

  String text() {
    return text;
  }

  String problem() {
    return problem;
  }

  int cells() {
    return bounds.length / 2;
  }

  /** Type of a cell; TEXT if the row does not have it. */
  CellKind kind(int cell) {
    return kinds == null || cell >= kinds.length ? CellKind.TEXT : kinds[cell];
  }

  /** The text of a cell; empty if the row does not have it. */
  String cell(int cell) {
    if (cell >= cells()) {
      return "";
    }
    String cut = text.substring(bounds[2 * cell], bounds[2 * cell + 1]);
    if (cut.indexOf('"') >= 0) {
      cut = cut.replace("\"\"", "\"");
    }
    return TextMark.removedFrom(cut);
  }

  /** Whether a cell contains only spaces. */
  boolean isBlank(int cell) {
    if (cell < cells()) {
      for (int i = bounds[2 * cell]; i < bounds[2 * cell + 1]; i++) {
        if (!Spaces.isSpace(text.charAt(i))) {
          return false;
        }
      }
    }
    return true;
  }

  boolean isBlank() {
    if (problem != null) {
      return false;
    }
    for (int i = 0; i < cells(); i++) {
      if (!isBlank(i)) {
        return false;
      }
    }
    return true;
  }
}
