package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.function.Function;

/** Parses dates without a formatter, which would take a fifth of the time of a whole trade. */
public final class PlainDates {
  private static final int COMPACT_CHARS = 8;

  private PlainDates() {}

  /**
   * Reads a date such as 20261112.
   *
   * @param refusal makes the error from the rule that the text breaks
   */
  public static LocalDate compact(String text, Function<String, TallystickException> refusal) {
    if (!isCompact(text)) {
      throw refusal.apply("a date such as 20261112");
    }
    try {
      return of(text);
    } catch (DateTimeException noSuchDay) {
      throw refusal.apply("there is no such day");
    }
  }

  /** As {@link LocalDate#parse}. */
  public static LocalDate iso(String text) {
    boolean isUsual =
        text.length() == COMPACT_CHARS + 2 && text.charAt(4) == '-' && text.charAt(7) == '-';
    String digits = text.replace("-", "");
    return isUsual && isCompact(digits) ? of(digits) : LocalDate.parse(text);
  }

  private static boolean isCompact(String text) {
    boolean isCompact = text.length() == COMPACT_CHARS;
    for (int at = 0; isCompact && at < COMPACT_CHARS; at++) {
      isCompact = text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
    return isCompact;
  }

  private static LocalDate of(String digits) {
    int number = Integer.parseInt(digits);
    return LocalDate.of(number / 10_000, number / 100 % 100, number % 100);
  }
}
