package io.tallystick.api.format;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.EpochNanos;
import io.tallystick.base.TallystickException;

/**
 * Reads times in requests: nanoseconds since 1970 as digits, or RFC 3339 with an offset, such as
 * {@code 2026-01-31T12:00:00.000000001Z}.
 */
public final class TimeFields {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /** 2000-01-01, before the first transfer of any ledger. */
  private static final long LEDGERS_BEGIN = 946_684_800L * NANOS_PER_SECOND;

  private TimeFields() {}

  /**
   * Parses a time in either form.
   *
   * @param field for the error {@code time_malformed} (INVALID)
   */
  public static long parse(String text, String field) {
    // A plus sign that was not percent-encoded arrives as a space.
    long nanos = EpochNanos.parse(text.replace(' ', '+')).orElseThrow(() -> malformed(text, field));
    if (nanos < 0) {
      throw malformed(text, field);
    }
    return nanos;
  }

  /**
   * Parses a time in a ledger's history. Numbers that correspond to a time before all ledgers are
   * probably seconds or milliseconds, so they are refused instead of returning no results; 0 means
   * the beginning.
   */
  public static long parseOfHistory(String text, String field) {
    long nanos = parse(text, field);
    if (EpochNanos.isNumber(text) && nanos > 0 && nanos < LEDGERS_BEGIN) {
      throw refused(
          text,
          field,
          "nanoseconds since 1970; this number corresponds to "
              + EpochNanos.format(nanos).substring(0, 4)
              + ", before any ledger: add 9 zeros to seconds, 6 to milliseconds");
    }
    return nanos;
  }

  private static TallystickException malformed(String text, String field) {
    return refused(
        text,
        field,
        "nanoseconds since 1970, or RFC 3339 such as 2026-01-31T12:00:00Z, from 1970 to 2262");
  }

  private static TallystickException refused(String text, String field, String rule) {
    return ApiError.TIME_MALFORMED.field(field, text, rule);
  }
}
