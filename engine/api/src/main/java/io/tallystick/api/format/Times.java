package io.tallystick.api.format;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/**
 * Converts times in requests and responses: nanoseconds since 1970 as digits, or RFC 3339 with an
 * offset, such as {@code 2026-01-31T12:00:00.000000001Z}.
 */
public final class Times {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /** The last whole second whose nanoseconds fit into 63 bits. */
  private static final long SECOND_MAX = Long.MAX_VALUE / NANOS_PER_SECOND - 1;

  /** 2000-01-01, before the first transfer of any ledger. */
  private static final long LEDGERS_BEGIN = 946_684_800L * NANOS_PER_SECOND;

  private Times() {}

  /**
   * Parses a time in either form.
   *
   * @param field for the error {@code time_malformed} (INVALID)
   */
  public static long parse(String text, String field) {
    if (isDigits(text)) {
      try {
        return Long.parseLong(text);
      } catch (NumberFormatException e) {
        throw malformed(text, field);
      }
    }
    try {
      // A plus sign that was not percent-encoded arrives as a space.
      OffsetDateTime time = OffsetDateTime.parse(text.replace(' ', '+'));
      long second = time.toEpochSecond();
      if (second < 0 || second > SECOND_MAX) {
        throw malformed(text, field);
      }
      return second * NANOS_PER_SECOND + time.getNano();
    } catch (DateTimeException e) {
      throw malformed(text, field);
    }
  }

  /**
   * Parses a time in a ledger's history. Numbers that correspond to a time before all ledgers are
   * probably seconds or milliseconds, so they are refused instead of returning no results; 0 means
   * the beginning.
   */
  public static long parseOfHistory(String text, String field) {
    long nanos = parse(text, field);
    if (isDigits(text) && nanos > 0 && nanos < LEDGERS_BEGIN) {
      throw refused(
          text,
          field,
          "nanoseconds since 1970; this number corresponds to "
              + format(nanos).substring(0, 4)
              + ", before any ledger: add 9 zeros to seconds, 6 to milliseconds");
    }
    return nanos;
  }

  private static boolean isDigits(String text) {
    return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  /**
   * Formats a time as RFC 3339 in UTC, with as many fraction digits (0, 3, 6 or 9) as necessary.
   */
  public static String format(long nanos) {
    return Instant.ofEpochSecond(
            Math.floorDiv(nanos, NANOS_PER_SECOND), Math.floorMod(nanos, NANOS_PER_SECOND))
        .toString();
  }

  private static TallystickException malformed(String text, String field) {
    return refused(
        text,
        field,
        "nanoseconds since 1970, or RFC 3339 such as 2026-01-31T12:00:00Z, from 1970 to 2262");
  }

  private static TallystickException refused(String text, String field, String rule) {
    return TallystickException.field(
        ErrorKind.INVALID, "time_malformed", field, text, TallystickException.NO_ROW, rule);
  }
}
