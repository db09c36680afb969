package io.tallystick.tables;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PushbackInputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Writes CSV (RFC 4180) that {@link TableReader} reads back exactly: with commas, quotes where
 * necessary, and a line feed after each row.
 *
 * <p>In files for spreadsheets, texts that look like a formula (starting with {@code = + - @}, a
 * tab or a carriage return) get a leading apostrophe, which marks them as text; negative numbers
 * stay numbers. A byte order mark identifies the file as UTF-8, so the writer must use that
 * encoding.
 */
public final class TableWriter implements Closeable {
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final int NO_COLUMN = -1;
  private static final byte[] UTF_8_MARK =
      String.valueOf(BYTE_ORDER_MARK).getBytes(StandardCharsets.UTF_8);

  private final Writer out;
  private final UnaryOperator<String> marking;
  private final int freeText;

  private TableWriter(Writer out, UnaryOperator<String> marking, int freeText) {
    this.out = out;
    this.freeText = freeText;
    this.marking = marking;
  }

  /** Writes files for programs. */
  public static TableWriter plain(Writer out) {
    return new TableWriter(out, TextMark::added, NO_COLUMN);
  }

  /**
   * Writes files for programs with a column of strangers' texts. A person may open such a file too,
   * so its texts get the apostrophe if they look like a formula.
   *
   * @param column from 0; -1 for none
   */
  public static TableWriter withFreeText(Writer out, int column) {
    return new TableWriter(out, TextMark::added, column);
  }

  /** Writes files for spreadsheets. */
  public static TableWriter forSpreadsheet(Writer out) throws IOException {
    out.write(BYTE_ORDER_MARK);
    return new TableWriter(out, TextMark::addedForSpreadsheet, NO_COLUMN);
  }

  public static TableWriter of(Writer out, boolean spreadsheet) throws IOException {
    return spreadsheet ? forSpreadsheet(out) : plain(out);
  }

  /**
   * Copies CSV with commas, in UTF-8, into the form for spreadsheets. A line that is not CSV
   * becomes one cell of text. Closes neither stream.
   */
  public static void copyForSpreadsheet(InputStream csv, OutputStream to) throws IOException {
    PushbackInputStream in = new PushbackInputStream(csv, UTF_8_MARK.length);
    byte[] head = in.readNBytes(UTF_8_MARK.length);
    if (!Arrays.equals(head, UTF_8_MARK)) {
      in.unread(head);
    }
    TextRows rows =
        new TextRows(new InputStreamReader(in, StandardCharsets.UTF_8), Encoding.DEFAULT, ',');
    TableWriter table =
        forSpreadsheet(new BufferedWriter(new OutputStreamWriter(to, StandardCharsets.UTF_8)));
    for (RawRow row = rows.next(); row != null; row = rows.next()) {
      if (row.problem() == null) {
        table.row(IntStream.range(0, row.cells()).mapToObj(row::cell).toArray(String[]::new));
      } else {
        table.row(row.text());
      }
    }
    table.flush();
  }

  /** Writes one row; null becomes an empty cell. */
  public void row(String... cells) throws IOException {
    for (int i = 0; i < cells.length; i++) {
      if (i > 0) {
        out.write(',');
      }
      if (cells[i] != null) {
        writeCell(i == freeText ? TextMark.addedToFormulas(cells[i]) : marking.apply(cells[i]));
      }
    }
    out.write('\n');
  }

  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }

  private void writeCell(String text) throws IOException {
    if (mustBeQuoted(text)) {
      out.write('"');
      out.write(text.replace("\"", "\"\""));
      out.write('"');
    } else {
      out.write(text);
    }
  }

  /** Includes cells that start or end with a space, which some readers remove. */
  static boolean mustBeQuoted(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == ',' || c == '"' || c == '\n' || c == '\r') {
        return true;
      }
    }
    return !text.isEmpty() && text.charAt(0) == ' ';
  }
}
