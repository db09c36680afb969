package io.tallystick.toolkit.bulk;

import io.tallystick.tables.DiskFailure;
import io.tallystick.tables.TableWriter;
import io.tallystick.toolkit.format.Progress;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reports rejected rows: the first ones on the console, all of them in a CSV file with the columns
 * file, line, field, reason, row. The file is created with the first of them.
 */
final class Rejects implements AutoCloseable {
  /** Maximum number of rows shown on the console. */
  static final int SHOWN_MAX = 20;

  private final Path file;
  private final boolean spreadsheet;
  private final Progress progress;
  private TableWriter writer;
  private long count;

  Rejects(Path file, boolean spreadsheet, Progress progress) {
    this.file = file;
    this.spreadsheet = spreadsheet;
    this.progress = progress;
  }

  long count() {
    return count;
  }

  /**
   * Reports one row.
   *
   * @param source file name
   * @param line from 1
   * @param field the column at fault; empty for the whole row
   * @param raw the row as it appears in the file
   */
  void add(String source, long line, String field, String reason, String raw) {
    count++;
    if (count <= SHOWN_MAX) {
      String where = field.isEmpty() ? "" : ", " + field;
      progress.note("rejected: " + source + " line " + line + where + ": " + reason);
    } else if (count == SHOWN_MAX + 1) {
      progress.note("more rejected rows are in " + file);
    }
    try {
      if (writer == null) {
        writer = TableWriter.of(open(), spreadsheet);
        writer.row("file", "line", "field", "reason", "row");
      }
      writer.row(source, Long.toString(line), field, reason, raw);
    } catch (IOException e) {
      throw DiskFailure.notWritten(file, e);
    }
  }

  @Override
  public void close() {
    try {
      if (writer != null) {
        writer.close();
      }
    } catch (IOException e) {
      throw DiskFailure.notWritten(file, e);
    }
  }

  private BufferedWriter open() throws IOException {
    return Files.newBufferedWriter(file, StandardCharsets.UTF_8);
  }
}
