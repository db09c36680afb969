package io.tallystick.iso8583;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** One byte for each character. Both sets have all printable characters of ISO 8859-1. */
enum Characters implements Encoding {
  ASCII,
  EBCDIC;

  /** A class of its own, so that only EBCDIC requires the module jdk.charsets. */
  private static final class CodePage037 {
    private static final Charset CHARSET = Charset.forName("IBM037");
    private static final byte[] DECODED = decoded();
    private static final byte[] ENCODED = inverse(DECODED);

    private static byte[] decoded() {
      byte[] all = new byte[1 << Byte.SIZE];
      for (int code = 0; code < all.length; code++) {
        all[code] = (byte) code;
      }
      byte[] table = new String(all, CHARSET).getBytes(StandardCharsets.ISO_8859_1);
      // The JDK reads both NL (15) and LF (25) as a line feed, which would corrupt binary data.
      table[0x15] = (byte) 0x85;
      return table;
    }

    private static byte[] inverse(byte[] table) {
      byte[] inverse = new byte[table.length];
      for (int code = 0; code < table.length; code++) {
        inverse[Byte.toUnsignedInt(table[code])] = (byte) code;
      }
      return inverse;
    }
  }

  @Override
  public int bytes(int characters) {
    return characters;
  }

  @Override
  public int charactersPerUnit() {
    return 1;
  }

  @Override
  public boolean carries(byte[] text, int from) {
    return true;
  }

  @Override
  public boolean decode(byte[] wire, int at, byte[] text, int from, int to) {
    System.arraycopy(wire, at, text, from, to - from);
    if (this == EBCDIC) {
      translate(text, from, to, CodePage037.DECODED);
    }
    return true;
  }

  @Override
  public void encode(byte[] text, int from, int to, byte[] wire, int at) {
    System.arraycopy(text, from, wire, at, to - from);
    if (this == EBCDIC) {
      translate(wire, at, at + to - from, CodePage037.ENCODED);
    }
  }

  private static void translate(byte[] bytes, int from, int to, byte[] table) {
    for (int at = from; at < to; at++) {
      bytes[at] = table[Byte.toUnsignedInt(bytes[at])];
    }
  }
}
