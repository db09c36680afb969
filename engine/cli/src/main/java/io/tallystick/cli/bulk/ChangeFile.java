package io.tallystick.cli.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Json;
import io.tallystick.tables.DiskFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file of JSON lines that an export appends to. The last complete line contains the cursor from
 * which to resume, so there is no second file that could disagree with it after a kill.
 */
public final class ChangeFile implements ChangeExport.Target, AutoCloseable {
  private static final String LINE_START = "{\"cursor\":\"";

  /** Holds a complete and a torn line, with the longest notes in escapes. */
  private static final int TAIL_BYTES = 1 << 20;

  private final Path path;
  private final FileChannel file;
  private final Optional<String> cursor;

  private ChangeFile(Path path, FileChannel file) throws IOException {
    this.path = path;
    this.file = file;
    lock();
    this.cursor = resume();
  }

  /**
   * Opens or creates the file, and removes an incomplete last line.
   *
   * @throws TallystickException {@code file_in_use}, {@code file_not_changes}; the file is
   *     unchanged
   */
  public static ChangeFile open(Path path) throws IOException {
    FileChannel file =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      return new ChangeFile(path, file);
    } catch (IOException | RuntimeException problem) {
      file.close();
      throw problem;
    }
  }

  private void lock() throws IOException {
    if (file.tryLock() == null) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "file_in_use",
          "Another export is writing " + path + ": stop it first.");
    }
  }

  private Optional<String> resume() throws IOException {
    long start = Math.max(0, file.size() - TAIL_BYTES);
    // One character for each byte, so that positions in the text are positions in the file.
    String tail =
        new String(
            Channels.newInputStream(file.position(start)).readAllBytes(),
            StandardCharsets.ISO_8859_1);
    int end = tail.lastIndexOf('\n') + 1;
    String torn = tail.substring(end);
    if ((end == 0 && start > 0) || !(torn.startsWith(LINE_START) || LINE_START.startsWith(torn))) {
      throw foreign();
    }
    Optional<String> last =
        end == 0
            ? Optional.empty()
            : Optional.of(cursorOf(tail.substring(tail.lastIndexOf('\n', end - 2) + 1, end)));
    file.truncate(start + end).position(start + end);
    return last;
  }

  private String cursorOf(String line) {
    JsonNode change = Json.parseOrNull(line.getBytes(StandardCharsets.ISO_8859_1));
    if (change == null || !change.path("cursor").isTextual()) {
      throw foreign();
    }
    return change.get("cursor").textValue();
  }

  private TallystickException foreign() {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        "file_not_changes",
        path
            + " does not end with a JSON line of export: choose a new file, or remove what follows the last such line.");
  }

  /** The cursor of the last line when the file was opened; empty if it had none. */
  public Optional<String> cursor() {
    return cursor;
  }

  /** The lines are on disk on return. */
  @Override
  public boolean write(String lines) {
    ByteBuffer bytes = ByteBuffer.wrap(lines.getBytes(StandardCharsets.UTF_8));
    try {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(false);
    } catch (IOException problem) {
      throw DiskFailure.notWritten(path, problem);
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
