package io.tallystick.program.currency;

import io.tallystick.tables.TableError;
import java.math.BigDecimal;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Converts decimal amounts to minor units and back. */
public final class MinorUnits {

  /** Longest accepted amount, in characters. */
  public static final int CHARS_MAX = 40;

  private static final Pattern DECIMAL = Pattern.compile("[0-9]+(\\.[0-9]+)?");

  private MinorUnits() {}

  /**
   * Parses digits with at most {@code scale} decimal places, not counting trailing zeros. The table
   * reader has already refused ambiguous thousands separators.
   */
  public static long parse(String text, int scale, String field) {
    if (text.length() > CHARS_MAX || !DECIMAL.matcher(text).matches()) {
      throw TableError.AMOUNT_MALFORMED.field(
          field, text, "digits and a decimal point, such as 1250.00");
    }
    BigDecimal amount = new BigDecimal(text).stripTrailingZeros();
    if (amount.scale() > scale) {
      throw TableError.AMOUNT_MALFORMED.field(field, text, "at most " + scale + " decimal places");
    }
    return exact(amount, scale)
        .orElseThrow(
            () -> TableError.AMOUNT_TOO_LARGE.field(field, text, "at most 2^63-1 minor units"));
  }

  /** Empty if the amount has a fraction of a minor unit, or does not fit a long. */
  public static OptionalLong exact(BigDecimal amount, int scale) {
    try {
      return OptionalLong.of(amount.movePointRight(scale).longValueExact());
    } catch (ArithmeticException inexact) {
      return OptionalLong.empty();
    }
  }

  /** Formats an amount with all decimal places. */
  public static String format(long minor, int scale) {
    return BigDecimal.valueOf(minor, scale).toPlainString();
  }

  /** Adds two amounts; fails with {@code amount_too_large}. */
  public static long add(long one, long other) {
    long sum = one + other;
    if (((one ^ sum) & (other ^ sum)) < 0) {
      throw TableError.AMOUNT_TOO_LARGE.field(
          "sum", one + " + " + other, "sums stay within 63 bits");
    }
    return sum;
  }
}
