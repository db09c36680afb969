package io.tallystick.tables;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;

/**
 * A table after the first pass.
 *
 * @param file source of the rows
 * @param cells converts cells to their normal form
 * @param survey results of the first pass
 */
record OpenTable(TableFile file, CellReader cells, Survey survey) {
  /** A text may contain stray control characters, but fewer than one in this many bytes. */
  private static final int CONTROLS_RARE = 10;

  /** Detects the file type and runs the first pass. */
  static OpenTable of(Input input, List<Column> columns, ReadOptions options) throws IOException {
    byte[] head = input.head();
    if (isSpreadsheet(head)) {
      return surveyed(Spreadsheet.of(input.path(), columns, options.sheet()), columns, options);
    }
    if (isOldSpreadsheet(head)) {
      throw TableError.FILE_UNSUPPORTED.error(
          "an old or password-protected spreadsheet; save it as .xlsx without a password, or as"
              + " CSV");
    }
    if (options.encoding() == null && isBinary(head)) {
      throw TableError.FILE_UNSUPPORTED.error(
          "a binary file, not a table; save it as .xlsx or CSV");
    }
    Encoding encoding =
        options.encoding() == null ? Encoding.of(head) : given(input, head, options);
    try {
      return ofText(input, encoding, columns, options);
    } catch (UndecodableException e) {
      return ofText(input, afterUtf8(input, e.line()), columns, options);
    }
  }

  private static Encoding given(Input input, byte[] head, ReadOptions options) throws IOException {
    Encoding given = Encoding.given(options.encoding(), head);
    try (InputStream in = Files.newInputStream(input.path())) {
      given.checkAgainstUtf8(in);
    }
    return given;
  }

  private static Encoding afterUtf8(Input input, long line) throws IOException {
    try (InputStream in = Files.newInputStream(input.path())) {
      return Encoding.afterUtf8(in, line);
    }
  }

  private static OpenTable ofText(
      Input input, Encoding encoding, List<Column> columns, ReadOptions options)
      throws IOException {
    return surveyed(
        TextFile.of(input.path(), encoding, columns, options.separator()), columns, options);
  }

  private static OpenTable surveyed(TableFile file, List<Column> columns, ReadOptions options)
      throws IOException {
    try {
      Header header = file.header().orRefuse(columns);
      CellReader cells = new CellReader(columns, header, file, options);
      return new OpenTable(file, cells, Survey.of(file, columns, cells));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Whether a file starts like a spreadsheet, that is, like a ZIP archive. Checked here, so that
   * programs that read only text do not require the spreadsheet library.
   */
  private static boolean isSpreadsheet(byte[] head) {
    return head.length > 3 && head[0] == 'P' && head[1] == 'K' && head[2] == 3 && head[3] == 4;
  }

  /** Whether a file starts with binary data. Avoids reading all of it in further attempts. */
  private static boolean isBinary(byte[] head) {
    Encoding shown = Encoding.of(head);
    if (shown.markBytes() > 0 || !shown.charset().equals(StandardCharsets.UTF_8)) {
      return false;
    }
    int controls = 0;
    for (byte each : head) {
      controls += each >= 0 && each < ' ' && (each < '\t' || each > '\r') ? 1 : 0;
    }
    return controls > head.length / CONTROLS_RARE;
  }

  private static boolean isOldSpreadsheet(byte[] head) {
    return head.length > 3
        && (head[0] & 0xFF) == 0xD0
        && (head[1] & 0xFF) == 0xCF
        && head[2] == 0x11
        && (head[3] & 0xFF) == 0xE0;
  }
}
