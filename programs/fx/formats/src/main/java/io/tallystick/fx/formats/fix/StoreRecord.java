package io.tallystick.fx.formats.fix;

import io.tallystick.base.Checks;
import java.io.DataInput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One change of a session's store. On disk: the text's length, the kind's ordinal, the number, the
 * text, and a CRC-32C of all these.
 */
record StoreRecord(Kind kind, long number, String text) {
  private static final int HEAD_BYTES = Integer.BYTES + 1 + Long.BYTES;

  /** Far above the longest message of the desk, so a larger length is damage. */
  private static final int TEXT_BYTES_MAX = 1 << 20;

  /** The order is stored. */
  enum Kind {
    /** Begins a file, and marks a reset. The number is a time in milliseconds since 1970. */
    CREATED,
    /** A message of the desk, with its sequence number. */
    SENT,
    NEXT_SENDER,
    NEXT_TARGET
  }

  StoreRecord(Kind kind, long number) {
    this(kind, number, "");
  }

  /** QuickFIX/J sends ISO 8859-1, which has one byte for each character. */
  int size() {
    return HEAD_BYTES + text.length() + Integer.BYTES;
  }

  byte[] bytes() {
    byte[] content = text.getBytes(StandardCharsets.ISO_8859_1);
    Checks.that(content.length <= TEXT_BYTES_MAX, "a stored message can be read again");
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + content.length + Integer.BYTES);
    out.putInt(content.length).put((byte) kind.ordinal()).putLong(number).put(content);
    return out.putInt(checksum(out.array())).array();
  }

  /** Empty at the end of the input, and for a record that is torn or damaged. */
  static Optional<StoreRecord> read(DataInput in) throws IOException {
    try {
      byte[] head = new byte[HEAD_BYTES];
      in.readFully(head);
      ByteBuffer fields = ByteBuffer.wrap(head);
      int length = fields.getInt();
      int kind = Byte.toUnsignedInt(fields.get());
      if (length < 0 || length > TEXT_BYTES_MAX || kind >= Kind.values().length) {
        return Optional.empty();
      }
      byte[] all = Arrays.copyOf(head, HEAD_BYTES + length + Integer.BYTES);
      in.readFully(all, HEAD_BYTES, length + Integer.BYTES);
      if (ByteBuffer.wrap(all).getInt(HEAD_BYTES + length) != checksum(all)) {
        return Optional.empty();
      }
      String text = new String(all, HEAD_BYTES, length, StandardCharsets.ISO_8859_1);
      return Optional.of(new StoreRecord(Kind.values()[kind], fields.getLong(), text));
    } catch (EOFException torn) {
      return Optional.empty();
    }
  }

  private static int checksum(byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(record, 0, record.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
