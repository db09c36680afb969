package io.tallystick.cards.exchange;

import io.tallystick.base.TallystickException;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads members' result files, for a chart. Members can change these files, so no booking may
 * depend on them, and one that is no longer a result is ignored.
 */
public final class ResultFiles {
  private static final Pattern REJECTED =
      Pattern.compile("R(?:\\|[^|]*){3}\\|([a-z0-9_]{1,64})\\|");

  /** Far above the longest line, the number of codes and the size of a real result. */
  private static final int LINE_BYTES_MAX = 1 << 14;

  private static final int CODES_MAX = 100;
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
      rejects(name).forEach((code, count) -> codes.merge(code, count, Long::sum));
    }
    return codes;
  }

  private Map<String, Long> rejects(String name) {
    String member = name.substring(0, name.indexOf('/'));
    try (MemberFile file =
            MemberFile.open(
                MemberFolders.of(out, member).resolve(name.replace('/', '-') + ".result"),
                FILE_BYTES_MAX);
        InputStream in = file.read()) {
      return count(in);
    } catch (IOException | TallystickException removedOrReplaced) {
      return Map.of();
    }
  }

  private static Map<String, Long> count(InputStream in) throws IOException {
    Map<String, Long> codes = new HashMap<>();
    byte[] line = new byte[LINE_BYTES_MAX];
    int length = 0;
    for (int next = in.read(); next >= 0; next = in.read()) {
      if (length == line.length || codes.size() > CODES_MAX) {
        return Map.of();
      }
      line[length++] = (byte) next;
      if (next == '\n') {
        Matcher rejected = REJECTED.matcher(new String(line, 0, length, StandardCharsets.UTF_8));
        if (rejected.lookingAt()) {
          codes.merge(rejected.group(1), 1L, Long::sum);
        }
        length = 0;
      }
    }
    return codes;
  }
}
