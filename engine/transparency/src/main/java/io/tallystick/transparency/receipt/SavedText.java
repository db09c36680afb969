package io.tallystick.transparency.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.transparency.error.TransparencyError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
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
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(BYTES_MAX + 1);
    }
    if (bytes.length > BYTES_MAX) {
      throw TransparencyError.FILE_TOO_LARGE.error(
          file
              + " is larger than "
              + (BYTES_MAX >> 20)
              + " MiB, so it is neither a receipt nor a policy");
    }
    return new String(bytes, charset(bytes));
  }

  /** Opens a file of any size in the same encodings. */
  public static Reader open(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file));
    try {
      in.mark(2);
      Charset charset = charset(in.readNBytes(2));
      in.reset();
      return new InputStreamReader(in, charset);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static Charset charset(byte[] start) {
    int mark = start.length < 2 ? 0 : (start[0] & 0xFF) << 8 | (start[1] & 0xFF);
    return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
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
