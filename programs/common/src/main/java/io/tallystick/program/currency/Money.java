package io.tallystick.program.currency;

import java.math.BigDecimal;
import java.util.Currency;

/** Formats amounts with decimals and commas between thousands. */
public final class Money {
  private Money() {}

  public static int scale(String currency) {
    return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
  }

  /** Such as {@code 1,250.00 EUR}. */
  public static String named(long minorUnits, String currency) {
    return format(minorUnits, currency) + ' ' + currency;
  }

  public static String format(long minorUnits, String currency) {
    return format(minorUnits, scale(currency));
  }

  /**
   * @param scale decimal places of the amount's ledger
   */
  public static String format(long minorUnits, int scale) {
    return format(BigDecimal.valueOf(minorUnits, scale));
  }

  /** Whole units, with as many decimal places as the number has. */
  public static String format(BigDecimal units) {
    // String.format builds a locale's number format each time, and events print amounts often.
    StringBuilder text = new StringBuilder(units.toPlainString());
    int firstDigit = units.signum() < 0 ? 1 : 0;
    int point = units.scale() <= 0 ? text.length() : text.length() - units.scale() - 1;
    for (int at = point - 3; at > firstDigit; at -= 3) {
      text.insert(at, ',');
    }
    return text.toString();
  }
}
