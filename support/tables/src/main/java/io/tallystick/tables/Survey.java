package io.tallystick.tables;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The first pass over a table: counts the rows, finds the last one, and shows every cell to the
 * detectors of column formats.
 */
final class Survey {
  private final FoundHeader found;
  private final Header header;
  private final CellReader cells;
  private final Totals totals;
  private final boolean[] unnamedFilled;
  private final List<String> titleNames = new ArrayList<>();
  private final List<String> totalNames = new ArrayList<>();
  private long titleCount;
  private long emptyRows;
  private long rows;
  private long totalCount;
  private long hiddenRows;
  private List<Long> hiddenLines = List.of();
  private long lastLine;

  private Survey(List<Column> columns, FoundHeader found, CellReader cells) {
    this.found = found;
    this.header = found.header();
    this.cells = cells;
    this.totals = new Totals(columns, header);
    this.unnamedFilled = new boolean[header.width()];
  }

  static Survey of(TableFile file, List<Column> columns, CellReader cells) throws IOException {
    Survey survey = new Survey(columns, file.header(), cells);
    try (RowSource source = file.open()) {
      for (RawRow row = source.next(); row != null; row = source.next()) {
        survey.see(row);
      }
      survey.emptyRows += source.emptyLines();
      survey.hiddenRows = source.hiddenRows();
      survey.hiddenLines = source.hiddenLines();
    }
    return survey;
  }

  /** The line of the last row; later lines are skipped. */
  long lastLine() {
    return lastLine;
  }

  List<Long> hiddenLines() {
    return hiddenLines;
  }

  TableSummary summary(TableFile.Form form) {
    List<String> unknown = new ArrayList<>(header.unknown());
    for (int i = 0; i < unnamedFilled.length; i++) {
      if (unnamedFilled[i]) {
        unknown.add("column " + (i + 1));
      }
    }
    return new TableSummary(
        rows,
        found.line(),
        form.encoding(),
        form.separator(),
        form.sheet(),
        new SkippedLines(titleCount, titleNames),
        emptyRows,
        hiddenRows,
        new SkippedLines(totalCount, totalNames),
        unknown,
        form.otherSheets());
  }

  private void see(RawRow row) {
    if (row.isBlank()) {
      emptyRows++;
    } else if (row.line() > found.line()) {
      seeBelowHeader(row);
    } else if (row.line() < found.line() && !TextFile.statesSeparator(row)) {
      titleCount++;
      note(titleNames, row);
    }
  }

  private void seeBelowHeader(RawRow row) {
    if (totals.isTotals(row)) {
      totalCount++;
      note(totalNames, row);
      return;
    }
    // Totals followed by more rows are not the end. They are returned as rows, and refused there.
    rows += totalCount + 1;
    totalCount = 0;
    totalNames.clear();
    lastLine = row.line();
    cells.see(row);
    for (int place : header.unnamed()) {
      unnamedFilled[place] |= !row.isBlank(place);
    }
  }

  private static void note(List<String> names, RawRow row) {
    if (names.size() < TableLimits.NAMES_MAX) {
      names.add(Refusal.shortened(row.text()));
    }
  }
}
