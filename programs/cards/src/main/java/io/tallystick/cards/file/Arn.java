package io.tallystick.cards.file;

import io.tallystick.base.Checks;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/** Makes and reads acquirer reference numbers. */
public final class Arn {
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
    return arn.substring(1, 7);
  }

  private static String padded(long number, int digits) {
    String text = Long.toString(number);
    return "0".repeat(digits - text.length()) + text;
  }
}
