package io.tallystick.cards.scheme.file;

import io.tallystick.base.Checks;
import io.tallystick.iso8583.Luhn;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/** Makes and reads acquirer reference numbers. */
public final class Arn {
  /** Indices of the acquirer's six digits; the end is exclusive. */
  static final int BIN_FROM = 1;

  static final int BIN_TO = 7;

  /** Indices of the day of the year; the end is exclusive. */
  static final int DAY_FROM = 8;

  static final int DAY_TO = 11;

  private static final int DAYS_OF_LEAP_YEAR = 366;
  private static final long NUMBERS = 100_000_000_000L;

  private Arn() {}

  /**
   * The ARN of an acquirer's transaction.
   *
   * @param bin the acquirer's BIN, 6 digits
   * @param day the day of the transaction
   * @param number 0 to 10^11 - 1, unique within a day
   */
  public static String of(String bin, LocalDate day, long number) {
    Checks.inRange(number, 0, NUMBERS - 1, "number in an ARN");
    String digits =
        "7" + bin + day.getYear() % 10 + padded(day.getDayOfYear(), 3) + padded(number, 11);
    byte[] bytes = digits.getBytes(StandardCharsets.US_ASCII);
    return digits + Luhn.checkDigit(bytes, 0, bytes.length);
  }

  /** The acquirer's BIN in an ARN, 6 digits. */
  public static String bin(String arn) {
    return arn.substring(BIN_FROM, BIN_TO);
  }

  static boolean isDayOfYear(long day) {
    return day >= 1 && day <= DAYS_OF_LEAP_YEAR;
  }

  private static String padded(long number, int digits) {
    String text = Long.toString(number);
    return "0".repeat(digits - text.length()) + text;
  }
}
