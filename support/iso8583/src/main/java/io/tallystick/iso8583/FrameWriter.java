package io.tallystick.iso8583;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Encodes one message. It measures first, since a growing buffer would leave copies behind. */
final class FrameWriter {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private final Dialect dialect;

  /** What is sent, by its number on the wire. Element 1 has both bitmaps. */
  private final byte[][] sent = new byte[Elements.LAST + 1][];

  /** A writer of {@code values}, which has the elements by canonical number, or null. */
  FrameWriter(Dialect dialect, byte[][] values) {
    this.dialect = dialect;
    long[] bitmaps = new long[2];
    for (int element = Elements.CARD_NUMBER; element <= Elements.LAST; element++) {
      if (values[element] != null
          && !dialect.displaces(element)
          && dialect.encoding(element).carries(values[element], Elements.signLength(element))) {
        int number = dialect.renumbered(element);
        sent[number] = values[element];
        bitmaps[(number - 1) / Long.SIZE] |= Long.MIN_VALUE >>> ((number - 1) % Long.SIZE);
      }
    }
    String digits =
        bitmaps[1] == 0
            ? HEX.toHexDigits(bitmaps[0])
            : HEX.toHexDigits(bitmaps[0] | Long.MIN_VALUE) + HEX.toHexDigits(bitmaps[1]);
    sent[Elements.TYPE] = values[Elements.TYPE];
    sent[Elements.BITMAP] = digits.getBytes(StandardCharsets.US_ASCII);
  }

  byte[] write() {
    int at = dialect.length().bytes() + dialect.headerBytes();
    int size = at;
    for (int number = Elements.TYPE; number <= Elements.LAST; number++) {
      size += sent[number] == null ? 0 : dialect.bytes(number, sent[number]);
    }
    byte[] frame = new byte[size];
    dialect.length().write(frame);
    dialect.writeHeader(frame);
    for (int number = Elements.TYPE; number <= Elements.LAST; number++) {
      if (sent[number] != null) {
        writeElement(number, frame, at);
        at += dialect.bytes(number, sent[number]);
      }
    }
    return frame;
  }

  private void writeElement(int number, byte[] frame, int at) {
    byte[] value = sent[number];
    Encoding encoding = dialect.encoding(number);
    int prefix = Elements.prefixDigits(number);
    if (prefix > 0) {
      byte[] length = Digits.of(value.length / encoding.charactersPerUnit(), prefix);
      dialect.numbers().encode(length, 0, prefix, frame, at);
    }
    int start = at + dialect.numbers().bytes(prefix);
    int sign = Elements.signLength(number);
    dialect.text().encode(value, 0, sign, frame, start);
    encoding.encode(value, sign, value.length, frame, start + sign);
  }
}
