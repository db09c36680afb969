package io.tallystick.tables;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** A table that can be read repeatedly. */
interface TableFile extends Closeable {
  /** Starts a new pass. */
  RowSource open() throws IOException;

  FoundHeader header();

  Form form();

  /**
   * How the file is written. A spreadsheet has no encoding or separator, and a text has no sheets.
   */
  record Form(String encoding, String separator, String sheet, List<String> otherSheets) {
    /** Whether every row must have a cell for each column, as in text files. */
    boolean isText() {
      return !separator.isEmpty();
    }
  }
}
