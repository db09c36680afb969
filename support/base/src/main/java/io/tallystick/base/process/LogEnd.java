package io.tallystick.base.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Reads the end of a process's log. A log that is missing or unreadable counts as empty. */
public final class LogEnd {
  private static final int BYTES_MAX = 16 << 10;

  private LogEnd() {}

  /** Up to {@code lines} lines, indented. */
  public static String lines(Path log, int lines) {
    List<String> all = end(log).lines().toList();
    return all.isEmpty()
        ? ""
        : "  " + String.join("\n  ", all.subList(Math.max(0, all.size() - lines), all.size()));
  }

  /** The last line that is not blank, where a command reports why it failed. */
  public static String lastLine(Path log) {
    String text = end(log).strip();
    return text.substring(text.lastIndexOf('\n') + 1).strip();
  }

  /** Everything from an offset in bytes on. */
  public static String from(Path log, long offset) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      byte[] end = new byte[Math.toIntExact(Math.max(0, file.length() - offset))];
      file.seek(offset);
      file.readFully(end);
      return new String(end, StandardCharsets.UTF_8);
    } catch (IOException gone) {
      return "";
    }
  }

  private static String end(Path log) {
    return from(log, Math.max(0, log.toFile().length() - BYTES_MAX));
  }
}
