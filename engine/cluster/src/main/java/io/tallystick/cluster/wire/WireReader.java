package io.tallystick.cluster.wire;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Reads a message between the buffer's position and limit. All violations of the format fail with
 * {@code message_damaged} (DAMAGED).
 */
public final class WireReader {
  private static final int U8_MASK = 0xFF;
  private static final int U16_MASK = 0xFFFF;

  private final ByteBuffer in;
  private final int version;
  private final int kind;

  private WireReader(ByteBuffer in) {
    this.in = in;
    if (in.remaining() < WireWriter.HEADER_BYTES) {
      throw damaged("a message of " + in.remaining() + " bytes is too short");
    }
    version = in.get() & U8_MASK;
    kind = in.get() & U8_MASK;
    in.getShort();
    int stored = in.getInt();
    int computed = WireWriter.checksum(in, in.limit());
    if (stored != computed) {
      throw damaged(
          "the checksum in a message is "
              + Integer.toHexString(stored)
              + ", that of its bytes "
              + Integer.toHexString(computed));
    }
  }

  /** Checks the checksum and moves to the first field; consumes the buffer up to its limit. */
  public static WireReader of(ByteBuffer source) {
    ByteBuffer in = source.slice().order(ByteOrder.LITTLE_ENDIAN);
    source.position(source.limit());
    return new WireReader(in);
  }

  /** Version of the layout. */
  public int version() {
    return version;
  }

  /** Type of the message within its family. */
  public int kind() {
    return kind;
  }

  public int u8() {
    need(Byte.BYTES);
    return in.get() & U8_MASK;
  }

  /** Two bytes, 0 … 65,535. */
  public int u16() {
    need(Short.BYTES);
    return in.getShort() & U16_MASK;
  }

  public int i32() {
    need(Integer.BYTES);
    return in.getInt();
  }

  public long i64() {
    need(Long.BYTES);
    return in.getLong();
  }

  /** Reads a number that must be within a range. */
  public int count(int low, int high, String what) {
    int value = i32();
    if (value < low || value > high) {
      throw damaged(what + ": " + value + " is outside " + low + " … " + high);
    }
    return value;
  }

  public byte[] bytes(int length) {
    need(length);
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /** Checks and opens what {@link WireWriter#nested} wrote. */
  public WireReader nested() {
    return of(nestedBytes());
  }

  /** The same for a message in another layout, which its own reader checks. */
  public ByteBuffer nestedBytes() {
    int length = i32();
    need(length);
    ByteBuffer message = in.slice(in.position(), length);
    in.position(in.position() + length);
    return message;
  }

  /** Reads a text, which may be null. */
  public String text() {
    int length = count(-1, WireWriter.TEXT_BYTES_MAX, "bytes of a text");
    return length < 0 ? null : new String(bytes(length), StandardCharsets.UTF_8);
  }

  /** Fails unless everything has been read. */
  public void end() {
    if (in.hasRemaining()) {
      throw damaged(in.remaining() + " unexpected bytes after a message");
    }
  }

  private void need(int bytes) {
    if (bytes < 0 || in.remaining() < bytes) {
      throw damaged("a message is too short", new BufferUnderflowException());
    }
  }

  public static TallystickException damaged(String why) {
    return OrderingError.MESSAGE_DAMAGED.error(why);
  }

  private static TallystickException damaged(String why, RuntimeException cause) {
    return OrderingError.MESSAGE_DAMAGED.error(why, cause);
  }
}
