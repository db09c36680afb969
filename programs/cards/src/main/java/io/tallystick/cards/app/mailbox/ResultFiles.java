package io.tallystick.cards.app.mailbox;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads members' result files, for charts and pages. Members can change these files, so no booking
 * may depend on them, and one that is no longer a result is ignored.
 */
public final class ResultFiles {
  private static final Pattern REJECTED =
      Pattern.compile("R\\|([0-9]{1,9})\\|([^|]*)\\|([^|]*)\\|([a-z0-9_]{1,64})\\|([^\\n]*)");

  /** Far above the longest line, the number of codes and the size of a real result. */
  private static final int LINE_BYTES_MAX = 1 << 14;

  private static final int CODES_MAX = 100;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long FILE_BYTES_MAX = 1L << 33;

  private final Path out;

  /**
   * Results below a folder.
   *
   * @param out holds a folder for each member
   */
  public ResultFiles(Path out) {
    this.out = out;
  }

  /**
   * Rejected records by code.
   *
   * @param files their names, such as {@code A/1}; files without a result in this folder are
   *     ignored
   */
  public SortedMap<String, Long> rejects(Iterable<String> files) {
    SortedMap<String, Long> codes = new TreeMap<>();
    for (String name : files) {
      rejects(name, any -> {}).forEach((code, count) -> codes.merge(code, count, Long::sum));
    }
    return codes;
  }

  /**
   * Reads the rejected records of one file.
   *
   * @param each receives them in order
   * @return their numbers by code; empty if there is no valid result, whatever was passed on
   */
  public Map<String, Long> rejects(String name, Consumer<Rejection> each) {
    String member = name.substring(0, name.indexOf('/'));
    try (MemberFile file =
            MemberFile.open(
                MemberFolders.of(out, member).resolve(name.replace('/', '-') + ".result"),
                FILE_BYTES_MAX);
        InputStream in = file.read()) {
      return count(in, each);
    } catch (IOException | TallystickException removedOrReplaced) {
      return Map.of();
    }
  }

  private static Map<String, Long> count(InputStream in, Consumer<Rejection> each)
      throws IOException {
    Map<String, Long> codes = new HashMap<>();
    byte[] buffer = new byte[BUFFER_BYTES];
    byte[] line = new byte[LINE_BYTES_MAX];
    int length = 0;
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      for (int at = 0; at < read; at++) {
        if (length == line.length || codes.size() > CODES_MAX) {
          return Map.of();
        }
        line[length++] = buffer[at];
        if (buffer[at] == '\n') {
          rejection(line, length)
              .ifPresent(
                  one -> {
                    codes.merge(one.code(), 1L, Long::sum);
                    each.accept(one);
                  });
          length = 0;
        }
      }
    }
    return codes;
  }

  private static Optional<Rejection> rejection(byte[] line, int length) {
    if (line[0] != 'R') {
      return Optional.empty();
    }
    Matcher parts = REJECTED.matcher(new String(line, 0, length, StandardCharsets.UTF_8));
    return parts.lookingAt()
        ? Optional.of(
            new Rejection(
                Integer.parseInt(parts.group(1)),
                parts.group(2),
                parts.group(3),
                parts.group(4),
                parts.group(5)))
        : Optional.empty();
  }
}
