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

  public static String format(long minorUnits, String currency) {
    return String.format(
        Locale.ROOT,
        "%,." + scale(currency) + "f",
        BigDecimal.valueOf(minorUnits, scale(currency)));
  }
}
