package io.tallystick.tables;

import java.io.IOException;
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
    Encoding encoding = Encoding.of(head, options.encoding());
    if (options.encoding() == null && encoding.markBytes() == 0 && isBinary(head)) {
      throw TableError.FILE_UNSUPPORTED.error(
          "a binary file, or UTF-16 without a byte order mark; save it as .xlsx or as CSV in"
              + " UTF-8, or set --encoding, such as UTF-16LE");
    }
    encoding.checkAgainstUtf8(input.path());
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
