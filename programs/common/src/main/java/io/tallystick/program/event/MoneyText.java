package io.tallystick.program.event;

import io.tallystick.program.currency.Money;
import java.util.Currency;

/** Amounts in texts for approvers. */
public final class MoneyText {
  private MoneyText() {}

  /**
   * Such as {@code 1,250.00 EUR}. Stays in minor units if ISO 4217 has no decimals for the code.
   */
  public static String of(long minorUnits, String currency) {
    int scale = scale(currency);
    return scale < 0
        ? minorUnits + " minor units of " + currency
        : Money.named(minorUnits, currency);
  }

  /** States both, since a ledger of FX may declare other decimals than ISO 4217. */
  static String withMinorUnits(long minorUnits, String currency) {
    return of(minorUnits, currency)
        + (scale(currency) < 0 ? "" : " (" + minorUnits + " minor units)");
  }

  private static int scale(String currency) {
    try {
      return Currency.getInstance(currency).getDefaultFractionDigits();
    } catch (IllegalArgumentException unknown) {
      return -1;
    }
  }
}
