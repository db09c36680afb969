package io.tallystick.transparency.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.InclusionProof;
import io.tallystick.transparency.error.TransparencyError;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A file that proves offline that a log contains a record (c2sp.org/tlog-proof).
 *
 * @param extra additional data, which the proof does not cover
 * @param index number of the record
 * @param path from the leaf's neighbour up to the root's child
 * @param checkpoint of the log, with the signatures of its witnesses
 */
public record LogProof(byte[] extra, long index, List<Hash> path, SignedNote checkpoint) {
  private static final String FIRST = "c2sp.org/tlog-proof@v1";
  private static final String EXTRA = "extra ";
  private static final String INDEX = "index ";

  private static final String REMEDY =
      ". If a mail program or editor has wrapped lines or replaced dashes, use the original file.";

  /** Copying from a page or mail adds them; no line that a node signs ends with a space. */
  private static final Pattern SPACES_AT_END = Pattern.compile("(?<! ) +(?=\n)");

  /** A path has one hash for each level of a tree of 63 bits. */
  private static final int PATH_MAX = 63;

  public LogProof {
    path = List.copyOf(path);
  }

  /** The file's text. */
  public String write() {
    StringBuilder text = new StringBuilder(FIRST).append('\n');
    if (extra.length > 0) {
      text.append(EXTRA).append(Base64.getEncoder().encodeToString(extra)).append('\n');
    }
    text.append(INDEX).append(index).append('\n');
    for (Hash hash : path) {
      text.append(Base64.getEncoder().encodeToString(hash.toBytes())).append('\n');
    }
    return text.append('\n').append(checkpoint.write()).toString();
  }

  /** Parses a file. Fails with {@code proof_malformed} (INVALID). */
  public static LogProof read(String saved) {
    String lines = SPACES_AT_END.matcher(SavedText.normal(saved)).replaceAll("");
    try {
      return parse(SavedText.normal(lines.replaceFirst("^\n+", "")));
    } catch (TallystickException e) {
      throw TallystickException.of(e.kind(), e.code(), e.getMessage() + REMEDY, e);
    }
  }

  private static LogProof parse(String text) {
    int end = text.indexOf("\n\n");
    if (!text.startsWith(FIRST + '\n') || end < 0) {
      throw malformed("it does not start with " + FIRST + ", or is incomplete");
    }
    String[] lines = text.substring(0, end).split("\n", -1);
    int at = 1;
    try {
      byte[] extra = new byte[0];
      if (lines.length > at && lines[at].startsWith(EXTRA)) {
        extra = Base64.getDecoder().decode(lines[at].substring(EXTRA.length()));
        at++;
      }
      if (lines.length == at || !lines[at].matches(INDEX + "(0|[1-9][0-9]{0,18})")) {
        throw malformed("the line \"index …\" is missing");
      }
      long index = Long.parseLong(lines[at].substring(INDEX.length()));
      List<Hash> path = new ArrayList<>();
      for (at++; at < lines.length; at++) {
        byte[] hash = Base64.getDecoder().decode(lines[at]);
        if (hash.length != Hash.BYTES || path.size() == PATH_MAX) {
          throw malformed("line " + (at + 1) + " is not a hash");
        }
        path.add(Hash.of(hash, 0));
      }
      byte[] note = text.substring(end + 2).getBytes(StandardCharsets.UTF_8);
      return new LogProof(extra, index, path, SignedNote.read(note));
    } catch (IllegalArgumentException e) {
      throw malformed("line " + (at + 1) + " cannot be read");
    }
  }

  /**
   * Whether the checkpoint's tree contains a record at this position.
   *
   * @param leaf hash of the record
   */
  public boolean proves(Hash leaf) {
    CheckpointText tree = CheckpointText.read(checkpoint.text());
    return new InclusionProof(index, tree.size(), path).proves(leaf, tree.root());
  }

  private static TallystickException malformed(String what) {
    return TransparencyError.PROOF_MALFORMED.error(
        "this is not a proof from a transparency log: " + what);
  }
}
