package io.tallystick.tables;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The encoding of a text file.
 *
 * @param charset for decoding
 * @param markBytes length of the byte order mark
 * @param guessed whether nothing in the file confirms the encoding
 * @param assumed whether invalid bytes prove this encoding wrong; otherwise they are damage and
 *     only their row is refused
 */
record Encoding(Charset charset, int markBytes, boolean guessed, boolean assumed) {
  /** Default encoding of Western spreadsheets that do not use Unicode. */
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /** Number of invalid sequences per valid one above which the valid ones must be coincidence. */
  private static final int OTHERS_FOR_EACH = 10;

  /** Detects the encoding from the start of a file; UTF-8 if there is no evidence. */
  static Encoding of(byte[] head) {
    if (begins(head, 0xEF, 0xBB, 0xBF)) {
      return new Encoding(StandardCharsets.UTF_8, 3, false, false);
    }
    if (begins(head, 0xFF, 0xFE, 0, 0)) {
      return new Encoding(Charset.forName("UTF-32LE"), 4, false, false);
    }
    if (begins(head, 0, 0, 0xFE, 0xFF)) {
      return new Encoding(Charset.forName("UTF-32BE"), 4, false, false);
    }
    if (begins(head, 0xFF, 0xFE)) {
      return new Encoding(StandardCharsets.UTF_16LE, 2, false, false);
    }
    if (begins(head, 0xFE, 0xFF)) {
      return new Encoding(StandardCharsets.UTF_16BE, 2, false, false);
    }
    int[] zeros = new int[2];
    for (int i = 0; i < head.length; i++) {
      zeros[i % 2] += head[i] == 0 ? 1 : 0;
    }
    // In UTF-16, digits, separators and most letters have a zero byte, always on the same side.
    int many = head.length / 4;
    if (zeros[1] > many && zeros[0] == 0) {
      return new Encoding(StandardCharsets.UTF_16LE, 0, true, false);
    }
    if (zeros[0] > many && zeros[1] == 0) {
      return new Encoding(StandardCharsets.UTF_16BE, 0, true, false);
    }
    return new Encoding(StandardCharsets.UTF_8, 0, false, true);
  }

  /** The encoding set by the caller, unless a byte order mark indicates another one. */
  static Encoding given(Charset charset, byte[] head) {
    Encoding shown = of(head);
    return shown.markBytes > 0 ? shown : new Encoding(charset, 0, false, false);
  }

  /**
   * Refuses a UTF-8 file for which the caller set a single-byte encoding, which would change names.
   * This happens because one option applies to several files.
   *
   * @throws io.tallystick.base.TallystickException code {@code encoding_differs}
   */
  void checkAgainstUtf8(InputStream in) throws IOException {
    if (markBytes > 0 || !charset.canEncode() || charset.newEncoder().maxBytesPerChar() > 1) {
      return;
    }
    Utf8Letters letters = new Utf8Letters();
    letters.count(in);
    if (letters.wellFormed() > 0 && letters.others() == 0) {
      throw TableError.ENCODING_DIFFERS.error(
          "the file is UTF-8, not "
              + charset.name()
              + "; omit --encoding, and import files with another encoding separately");
    }
  }

  /**
   * The encoding of a file that turned out not to be UTF-8.
   *
   * @param line on which this was found
   * @throws io.tallystick.base.TallystickException code {@code encoding_unclear} for mixed
   *     encodings and other scripts, since a wrong guess would change names
   */
  static Encoding afterUtf8(InputStream in, long line) throws IOException {
    Utf8Letters letters = new Utf8Letters();
    letters.count(in);
    if (letters.wellFormed() > 0 && letters.wellFormed() >= letters.others()) {
      return new Encoding(StandardCharsets.UTF_8, 0, false, false);
    }
    boolean mixture = letters.wellFormed() * OTHERS_FOR_EACH > letters.others();
    if (mixture || letters.lookForeign()) {
      throw TableError.ENCODING_UNCLEAR.error(
          "line "
              + line
              + " is not valid UTF-8; set --encoding, such as windows-1251 for Cyrillic");
    }
    return new Encoding(WINDOWS, 0, true, false);
  }

  private static boolean begins(byte[] head, int... bytes) {
    if (head.length < bytes.length) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      if ((head[i] & 0xFF) != bytes[i]) {
        return false;
      }
    }
    return true;
  }
}
