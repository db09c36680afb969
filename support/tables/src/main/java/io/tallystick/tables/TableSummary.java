package io.tallystick.tables;

import java.util.List;

/**
 * Detected format of a file, and what is not returned as rows. Available before the first row is
 * read.
 *
 * @param rows number of rows that will be returned, including malformed ones
 * @param headerLine line of the header, from 1
 * @param encoding name of the encoding; empty for a spreadsheet
 * @param separator column separator; empty for a spreadsheet
 * @param sheet name of the sheet; empty for a text file
 * @param titles titles and notes above the header
 * @param emptyRows number of empty rows
 * @param hiddenRows number of rows hidden in the spreadsheet; they are returned like the others
 * @param totals lines of totals after the last row
 * @param unknownColumns columns that the program does not read
 * @param otherSheets sheets that are not read
 */
public record TableSummary(
    long rows,
    long headerLine,
    String encoding,
    String separator,
    String sheet,
    SkippedLines titles,
    long emptyRows,
    long hiddenRows,
    SkippedLines totals,
    List<String> unknownColumns,
    List<String> otherSheets) {
  public TableSummary {
    unknownColumns = List.copyOf(unknownColumns);
    otherSheets = List.copyOf(otherSheets);
  }
}
