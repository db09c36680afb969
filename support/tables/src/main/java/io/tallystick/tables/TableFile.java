package io.tallystick.tables;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** A table that can be read repeatedly. */
interface TableFile extends Closeable {
  /** Starts a new pass. */
  RowSource open() throws IOException;

  FoundHeader header();

  /** Whether every row must have a cell for each column, as in text files. */
  boolean isText();

  /** Name of the encoding; empty for a spreadsheet. */
  String encoding();

  /** Whether the encoding is a guess. */
  boolean encodingGuessed();

  /** Column separator; empty for a spreadsheet. */
  String separator();

  /** Name of the sheet; empty for a text file. */
  String sheet();

  /** Names of the sheets that are not read. */
  List<String> otherSheets();
}
