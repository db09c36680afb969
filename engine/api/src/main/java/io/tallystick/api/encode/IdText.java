package io.tallystick.api.encode;

import java.util.HexFormat;

/**
 * Formats ids without a name: numbers below 2^64 as digits, since hashes and UUIDs are practically
 * never that small, and all others as {@code 0x} and 32 hex digits. References accept both forms.
 */
public final class IdText {
  private static final int HEX_CHARS = 34;
  private static final HexFormat HEX = HexFormat.of();

  private IdText() {}

  /** The id without a scope. */
  public static String of(long high, long low) {
    return high == 0 ? Long.toUnsignedString(low) : internal(high, low);
  }

  /**
   * The id in a form that the caller can use in requests. There, a participant's decimal numbers
   * belong to its own scope and would refer to something else, so participants get {@code 0x} and
   * hex digits.
   *
   * @param scope the caller's scope
   */
  public static String of(long high, long low, String scope) {
    return scope.isEmpty() ? of(high, low) : internal(high, low);
  }

  /** {@code 0x} and 32 lower-case hex digits. */
  public static String internal(long high, long low) {
    StringBuilder text = new StringBuilder(HEX_CHARS).append("0x");
    return text.append(HEX.toHexDigits(high)).append(HEX.toHexDigits(low)).toString();
  }
}
