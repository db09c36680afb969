package io.tallystick.transparency.receipt;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Receipts and policies as editors, shells and mail programs save them. */
public final class SavedText {
  /** A receipt with sixteen ML-DSA signatures has 60 KiB. */
  private static final int BYTES_MAX = 1 << 20;

  private SavedText() {}

  /**
   * Reads a file in UTF-8, or in UTF-16 with a byte order mark.
   *
   * @throws TallystickException {@code file_too_large} (TOO_LARGE)
   */
  public static String read(Path file) throws IOException {
    return read(file, BYTES_MAX);
  }

  /** The same with another limit, a whole number of MiB. */
  public static String read(Path file, int bytesMax) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(bytesMax + 1);
    }
    if (bytes.length > bytesMax) {
      throw TallystickException.of(
          ErrorKind.TOO_LARGE,
          "file_too_large",
          file
              + " is larger than "
              + (bytesMax >> 20)
              + " MiB, so it is neither a receipt nor a policy");
    }
    int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
    boolean isUtf16 = mark == 0xFEFF || mark == 0xFFFE;
    return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
  }

  /**
   * The text without a byte order mark, with LF for CRLF, and with one line feed at its end. No
   * signed text is altered, since notes cannot contain CR.
   */
  static String normal(String text) {
    String lines = text.substring(text.startsWith("\uFEFF") ? 1 : 0).replace("\r\n", "\n");
    int end = lines.length();
    while (end > 0 && lines.charAt(end - 1) == '\n') {
      end--;
    }
    return lines.substring(0, end) + '\n';
  }
}
