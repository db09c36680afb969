package io.tallystick.program.cli;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;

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
    return String.format(Locale.ROOT, "%,." + scale + "f", BigDecimal.valueOf(minorUnits, scale));
  }
}
