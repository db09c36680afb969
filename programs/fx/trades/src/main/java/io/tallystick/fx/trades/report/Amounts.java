package io.tallystick.fx.trades.report;

import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.currency.Money;
import java.math.BigDecimal;

/** Formats amounts for people, with thousands separators and the ledger's decimal places. */
public final class Amounts {
  private static final int CENTS_PLACES = 2;

  private final Scales scales;

  public Amounts(Scales scales) {
    this.scales = scales;
  }

  /** An amount of a currency. */
  public String of(long minor, String currency) {
    return Money.format(minor, scales.of(currency));
  }

  /** An amount for programs, without thousands separators. */
  public String plain(long minor, String currency) {
    return BigDecimal.valueOf(minor, scales.of(currency)).toPlainString();
  }

  /** An amount after its currency. */
  public String named(long minor, String currency) {
    return currency + ' ' + of(minor, currency);
  }

  /** US cents as dollars, for totals across currencies. */
  public static String dollars(long cents) {
    return Money.format(cents, CENTS_PLACES);
  }
}
