package io.tallystick.load.common;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing array that takes text and numbers without allocating. */
final class BodyBuffer {
  private static final int FIRST_BYTES = 256;
  private static final int LONG_DIGITS_MAX = 19;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private byte[] bytes = new byte[FIRST_BYTES];
  private int length;

  /** Valid until the next addition. */
  byte[] array() {
    return bytes;
  }

  int length() {
    return length;
  }

  void truncate(int newLength) {
    length = newLength;
  }

  /** Adds bytes for the caller to fill, and returns the offset of the first. */
  int extend(int count) {
    int at = length;
    length += count;
    if (length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length, 2 * bytes.length));
    }
    return at;
  }

  BodyBuffer add(byte[] more) {
    int at = extend(more.length);
    System.arraycopy(more, 0, bytes, at, more.length);
    return this;
  }

  /** The deprecated method copies the low bytes, which is exact for ASCII and allocates nothing. */
  @SuppressWarnings("deprecation")
  BodyBuffer ascii(String text) {
    int at = extend(text.length());
    text.getBytes(0, text.length(), bytes, at);
    return this;
  }

  /** Adds the lowest digits of a value. */
  BodyBuffer hex(long value, int digits) {
    int at = extend(digits);
    long rest = value;
    for (int i = digits - 1; i >= 0; i--) {
      bytes[at + i] = HEX[(int) rest & 15];
      rest >>>= 4;
    }
    return this;
  }

  /** Adds an unsigned value, with leading zeros up to {@code digitsMin}. */
  BodyBuffer decimal(long value, int digitsMin) {
    if (value < 0) {
      decimal(Long.divideUnsigned(value, 10), digitsMin - 1);
      return decimal(Long.remainderUnsigned(value, 10), 1);
    }
    int needed = 1;
    for (long limit = 10; needed < LONG_DIGITS_MAX && value >= limit; limit *= 10) {
      needed++;
    }
    int digits = Math.max(needed, digitsMin);
    int at = extend(digits);
    long rest = value;
    for (int i = digits - 1; i >= 0; i--) {
      bytes[at + i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return this;
  }
}
