package io.tallystick.nostro.message;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The lines of a file with MT messages. They end with LF, CR LF or CR. Control bytes, such as SOH,
 * ETX and Ctrl-Z, are left out.
 */
final class MtLines {
  static final int LINE_MAX = 10_000;

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private final InputStream in;
  private final byte[] buffer = new byte[8_192];
  private int at;
  private int filled;
  private final byte[] line = new byte[LINE_MAX];
  private int length;
  private boolean isAscii;
  private boolean isAfterReturn;
  private int number;

  /** German home banking ends its lines with {@code @@}, which shows before the first field 25. */
  private boolean hasAtSigns;

  MtLines(InputStream in) {
    this.in = in;
  }

  /** Advances to the next line; false at the end of the file. */
  boolean next() throws IOException {
    length = 0;
    isAscii = true;
    number++;
    while (length < LINE_MAX) {
      if (at == filled && !fill()) {
        return length > 0;
      }
      byte next = buffer[at++];
      boolean isSecondHalf = isAfterReturn && (next == '\n' || next == '\r');
      isAfterReturn = next == '\r';
      if (next == '\n' || next == '\r') {
        if (!isSecondHalf) {
          return true;
        }
      } else if (hasAtSigns && next == '@' && length > 0 && line[length - 1] == '@') {
        length--;
        return true;
      } else if (next < 0 || next >= ' ' || next == '\t') {
        line[length++] = next;
        isAscii &= next > 0;
      }
    }
    return true;
  }

  private boolean fill() throws IOException {
    boolean isFirst = number == 1 && filled == 0;
    at = 0;
    filled = in.readNBytes(buffer, 0, buffer.length);
    if (isFirst) {
      hasAtSigns = new String(buffer, 0, filled, StandardCharsets.ISO_8859_1).contains("@@:25:");
    }
    return filled > 0;
  }

  boolean isTooLong() {
    return length == LINE_MAX;
  }

  /** From 1. */
  int number() {
    return number;
  }

  /** Banks write ASCII, UTF-8 or Windows' Latin letters. */
  String text() {
    if (isAscii) {
      return new String(line, 0, length, StandardCharsets.US_ASCII);
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(line, 0, length);
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().replace("\uFEFF", "");
    } catch (CharacterCodingException notUtf8) {
      return new String(line, 0, length, WINDOWS);
    }
  }
}
