package io.tallystick.persistence.archive;

import io.tallystick.base.LittleEndian;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Named values that a pack carries beside its batches; a later pack's value replaces an earlier one
 * of the same name. Each is, little-endian: length u32 and UTF-8 of its name, length u32 and bytes
 * of its value.
 */
final class Attachments {
  private Attachments() {}

  static byte[] encode(Map<String, byte[]> values) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    values.forEach(
        (name, value) -> {
          put(out, name.getBytes(StandardCharsets.UTF_8));
          put(out, value);
        });
    return out.toByteArray();
  }

  private static void put(ByteArrayOutputStream out, byte[] bytes) {
    byte[] length = new byte[Integer.BYTES];
    LittleEndian.putInt(length, 0, bytes.length);
    out.writeBytes(length);
    out.writeBytes(bytes);
  }

  /**
   * @throws BufferUnderflowException if the bytes are not attachments
   */
  static Map<String, byte[]> decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    Map<String, byte[]> values = new LinkedHashMap<>();
    while (in.hasRemaining()) {
      values.put(new String(take(in), StandardCharsets.UTF_8), take(in));
    }
    return values;
  }

  private static byte[] take(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
