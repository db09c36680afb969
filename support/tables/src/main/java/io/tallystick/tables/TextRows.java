package io.tallystick.tables;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;

/**
 * Reads text rows in constant memory: RFC 4180 with any separator and all three line ends; spaces
 * around quotes are allowed. Reading continues after a malformed row, whose {@link
 * RawRow#problem()} gives the reason, at the next line, so a stray quote costs only one line.
 */
final class TextRows implements RowSource {
  /** Grows up to the longest row; enough for most files. */
  private static final int FIRST_BUFFER_CHARS = 1 << 11;

  private static final int KEPT_OF_LONG_LINE_CHARS = 1_024;
  private static final int END_OF_INPUT = -1;

  private final Encoding encoding;
  private final Reader in;
  private final char separator;
  private char[] buffer = new char[FIRST_BUFFER_CHARS];
  private final int[] bounds = new int[2 * TableLimits.COLUMNS_MAX];
  private int limit;
  private int rowStart;
  private int cells;
  private long nextLine = 1;
  private long emptyLines;
  private boolean ended;
  private String problem;

  TextRows(Reader in, Encoding encoding, char separator) {
    this.encoding = encoding;
    this.in = in;
    this.separator = separator;
  }

  @Override
  public long emptyLines() {
    return emptyLines;
  }

  @Override
  public RawRow next() throws IOException {
    skipEmptyLines();
    if (charAt(0) == END_OF_INPUT) {
      return null;
    }
    cells = 0;
    problem = null;
    int at = cell(0);
    while (problem == null && charAt(at) == separator) {
      at = cell(at + 1);
    }
    if (problem != null) {
      at = firstLineBreak();
      cells = 0;
    }
    String text = new String(buffer, rowStart, at);
    int invalid = Encoding.firstInvalid(text);
    if (invalid >= 0) {
      throw encoding.invalidAt(nextLine + lineBreaksBetween(rowStart, rowStart + invalid));
    }
    RawRow row = new RawRow(nextLine, text, Arrays.copyOf(bounds, 2 * cells), null, problem);
    int next = at + lineBreakChars(at);
    nextLine += lineBreaksBetween(rowStart, rowStart + next);
    rowStart += next;
    return row;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /**
   * Reads the cell at offset {@code from} of the row; returns the offset of the character that ends
   * it.
   */
  private int cell(int from) throws IOException {
    if (cells == TableLimits.COLUMNS_MAX) {
      problem = "more than " + TableLimits.COLUMNS_MAX + " cells";
      return from;
    }
    int at = from;
    while (charAt(at) == ' ' && separator != ' ') {
      at++;
      if (at > TableLimits.ROW_CHARS_MAX) {
        return tooLong(at);
      }
    }
    if (charAt(at) == '"') {
      return quotedCell(at + 1);
    }
    boolean formulaOfText = charAt(at) == '=' && charAt(at + 1) == '"';
    return formulaOfText ? quotedCell(at + 2) : plainCell(from);
  }

  private int plainCell(int from) throws IOException {
    int at = from;
    while (true) {
      int c = charAt(at);
      if (c == separator || c == '\n' || c == '\r' || c == END_OF_INPUT) {
        return add(from, at, at);
      }
      if (c == '"') {
        problem =
            "a quote inside an unquoted cell; enclose the cell in quotes and double the quotes"
                + " inside it";
        return at;
      }
      if (++at > TableLimits.ROW_CHARS_MAX) {
        return tooLong(at);
      }
    }
  }

  private int quotedCell(int from) throws IOException {
    int at = from;
    while (true) {
      int c = charAt(at);
      if (c == END_OF_INPUT) {
        problem = "a quote without a closing quote";
        return at;
      }
      if (c == '"') {
        if (charAt(at + 1) != '"') {
          return endOfQuotedCell(from, at);
        }
        at++;
      }
      if (++at > TableLimits.ROW_CHARS_MAX) {
        return tooLong(at);
      }
    }
  }

  private int endOfQuotedCell(int from, int closingQuote) throws IOException {
    int at = closingQuote + 1;
    while (charAt(at) == ' ' && at <= TableLimits.ROW_CHARS_MAX) {
      at++;
    }
    int c = charAt(at);
    if (c == separator || c == '\n' || c == '\r' || c == END_OF_INPUT) {
      return add(from, closingQuote, at);
    }
    problem = "text after a closing quote; double the quotes that belong to the text";
    return at;
  }

  private int add(int from, int to, int endsAt) {
    if (to - from > TableLimits.CELL_CHARS_MAX) {
      problem = "a cell of more than " + TableLimits.CELL_CHARS_MAX + " characters";
    }
    bounds[2 * cells] = from;
    bounds[2 * cells + 1] = to;
    cells++;
    return endsAt;
  }

  private int tooLong(int at) {
    problem =
        "longer than "
            + TableLimits.ROW_CHARS_MAX
            + " characters, or a quote without a closing quote";
    return at;
  }

  /**
   * The end of a malformed row: its first line break. Of an overlong line only the start and end
   * are kept.
   */
  private int firstLineBreak() throws IOException {
    int at = 0;
    long skipped = 0;
    while (true) {
      int c = charAt(at);
      if (c == '\n' || c == '\r' || c == END_OF_INPUT) {
        return at;
      }
      if (++at > TableLimits.ROW_CHARS_MAX) {
        int cut = at - KEPT_OF_LONG_LINE_CHARS;
        System.arraycopy(
            buffer,
            rowStart + at,
            buffer,
            rowStart + KEPT_OF_LONG_LINE_CHARS,
            limit - rowStart - at);
        limit -= cut;
        skipped += cut;
        if (skipped > TableLimits.LINE_CHARS_MAX) {
          throw TableError.FILE_UNSUPPORTED.error(
              "line "
                  + nextLine
                  + " is longer than "
                  + TableLimits.LINE_CHARS_MAX
                  + " characters: this is not a table");
        }
        at = KEPT_OF_LONG_LINE_CHARS;
      }
    }
  }

  private int lineBreakChars(int at) throws IOException {
    int c = charAt(at);
    if (c == '\r') {
      return charAt(at + 1) == '\n' ? 2 : 1;
    }
    return c == '\n' ? 1 : 0;
  }

  private void skipEmptyLines() throws IOException {
    int chars = lineBreakChars(0);
    while (chars > 0) {
      rowStart += chars;
      nextLine++;
      emptyLines++;
      chars = lineBreakChars(0);
    }
  }

  private long lineBreaksBetween(int from, int to) {
    long breaks = 0;
    for (int i = from; i < to; i++) {
      char c = buffer[i];
      if (c == '\n' || (c == '\r' && (i + 1 == to || buffer[i + 1] != '\n'))) {
        breaks++;
      }
    }
    return breaks;
  }

  /** The character at an offset from the row's start; reads more input if necessary. */
  private int charAt(int offset) throws IOException {
    while (rowStart + offset >= limit) {
      if (ended) {
        return END_OF_INPUT;
      }
      fill();
    }
    return buffer[rowStart + offset];
  }

  private void fill() throws IOException {
    if (rowStart > 0) {
      System.arraycopy(buffer, rowStart, buffer, 0, limit - rowStart);
      limit -= rowStart;
      rowStart = 0;
    }
    if (limit == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * buffer.length);
    }
    int read = in.read(buffer, limit, buffer.length - limit);
    if (read < 0) {
      ended = true;
    } else {
      limit += read;
    }
  }
}
