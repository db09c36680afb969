package io.tallystick.transparency.note;

import io.tallystick.protocol.hash.Hash;
import io.tallystick.transparency.error.TransparencyError;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signed text of a checkpoint (c2sp.org/tlog-checkpoint).
 *
 * @param origin name of the log
 * @param size number of records
 * @param root of the Merkle tree over them (RFC 6962)
 * @param extensions further lines, including line feeds; this log uses none
 */
public record CheckpointText(String origin, long size, Hash root, String extensions) {
  private static final Pattern FORM =
      Pattern.compile("([^\n]+)\n(0|[1-9][0-9]{0,18})\n([A-Za-z0-9+/]{43}=)\n((?:[^\n]++\n)*+)");

  /** A checkpoint without extension lines. */
  public CheckpointText(String origin, long size, Hash root) {
    this(origin, size, root, "");
  }

  /**
   * Parses a note's text. Fails with {@code checkpoint_malformed} (INVALID) if it is not a
   * checkpoint.
   */
  public static CheckpointText read(String text) {
    Matcher lines = FORM.matcher(text);
    try {
      if (lines.matches()) {
        byte[] root = Base64.getDecoder().decode(lines.group(3));
        CheckpointText checkpoint =
            new CheckpointText(
                lines.group(1), Long.parseLong(lines.group(2)), Hash.of(root, 0), lines.group(4));
        // Signatures are verified over write(), and base64 has four spellings of each root.
        if (checkpoint.write().equals(text)) {
          return checkpoint;
        }
      }
    } catch (IllegalArgumentException malformed) {
      // Handled below: the size is above 2^63-1, or the root is not base64.
    }
    throw TransparencyError.CHECKPOINT_MALFORMED.error(
        "the signed text is not a checkpoint, which contains the log's name, size and root");
  }

  /** The text that is signed. */
  public String write() {
    String hash = Base64.getEncoder().encodeToString(root.toBytes());
    return origin + '\n' + size + '\n' + hash + '\n' + extensions;
  }
}
