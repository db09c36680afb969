package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The encoding of a text file: that of its byte order mark, else the caller's, else UTF-8.
 *
 * @param markBytes length of the byte order mark
 */
record Encoding(Charset charset, int markBytes) {
  static final Encoding DEFAULT = new Encoding(StandardCharsets.UTF_8, 0);

  /**
   * Replaces invalid bytes, so that the parser can name their line. Valid text has this low
   * surrogate only after a high one.
   */
  private static final char INVALID = '\uDC00';

  /** UTF-32LE comes first, because its mark starts with that of UTF-16LE. */
  private static final List<String> MARKED =
      List.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "UTF-8");

  private static final int ASCII_MAX = 0x7F;
  private static final int BUFFER_SIZE = 1 << 15;

  /**
   * @param head the first bytes of the file
   * @param given the caller's encoding, or null
   */
  static Encoding of(byte[] head, Charset given) {
    for (String name : MARKED) {
      Charset charset = Charset.forName(name);
      byte[] mark = "\uFEFF".getBytes(charset);
      if (Arrays.equals(mark, 0, mark.length, head, 0, Math.min(head.length, mark.length))) {
        return new Encoding(charset, mark.length);
      }
    }
    return given == null ? DEFAULT : new Encoding(given, 0);
  }

  /** The text after the mark, in which {@link #firstInvalid} finds invalid bytes. */
  Reader open(Path path) throws IOException {
    CharsetDecoder decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(INVALID));
    SeekableByteChannel in = Files.newByteChannel(path);
    try {
      return Channels.newReader(in.position(markBytes), decoder, BUFFER_SIZE);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** The offset of the first character that replaces invalid bytes, or -1. */
  static int firstInvalid(String text) {
    int at = text.indexOf(INVALID);
    while (at > 0 && Character.isHighSurrogate(text.charAt(at - 1))) {
      at = text.indexOf(INVALID, at + 1);
    }
    return at;
  }

  /**
   * The error for invalid bytes. No option overrides a mark, so a marked file must be corrected.
   */
  TallystickException invalidAt(long line) {
    String remedy =
        markBytes > 0
            ? "correct that line"
            : "save the file as UTF-8, or set --encoding to its encoding, such as windows-1252";
    return TableError.ENCODING_UNCLEAR.error(
        "line " + line + " is not valid " + charset.name() + "; " + remedy);
  }

  /**
   * Refuses to read a UTF-8 file in a legacy encoding: its names would change, so its rows would
   * get new ids and settle again. A file counts as UTF-8 if at least half of its non-ASCII
   * characters are valid, since rows may have been appended in another encoding.
   *
   * @throws TallystickException code {@code encoding_differs}
   */
  void checkAgainstUtf8(Path path) throws IOException {
    if (charset.name().contains("UTF-")) {
      return;
    }
    long valid = 0;
    long invalid = 0;
    char[] chars = new char[BUFFER_SIZE];
    try (Reader in = DEFAULT.open(path)) {
      for (int read = in.read(chars); read >= 0; read = in.read(chars)) {
        for (int i = 0; i < read; i++) {
          if (chars[i] == INVALID) {
            invalid++;
          } else if (chars[i] > ASCII_MAX) {
            valid++;
          }
        }
      }
    }
    if (valid > 0 && valid >= invalid) {
      throw TableError.ENCODING_DIFFERS.error(
          "the file is UTF-8, not "
              + charset.name()
              + (invalid == 0
                  ? "; omit --encoding, and import files with another encoding separately"
                  : ", except for some bytes; omit --encoding to find their line, and correct it"));
    }
  }
}
