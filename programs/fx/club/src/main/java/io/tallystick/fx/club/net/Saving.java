package io.tallystick.fx.club.net;

import io.tallystick.program.currency.MinorUnits;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * Gross turnover and net funding of a currency.
 *
 * @param gross minor units of all trades, counting each once
 * @param toFund sum of the net amounts payable, in minor units
 */
public record Saving(String currency, long gross, long toFund) {
  private static final int PER_MILLE = 3;

  /** The part of the gross amount that needs no funding, in percent with one decimal. */
  public BigDecimal savedPercent() {
    if (gross == 0) {
      return BigDecimal.ZERO.setScale(1);
    }
    return BigDecimal.valueOf(gross)
        .subtract(BigDecimal.valueOf(toFund))
        .divide(BigDecimal.valueOf(gross), PER_MILLE, RoundingMode.HALF_EVEN)
        .movePointRight(2);
  }

  Saving plus(Saving other) {
    return new Saving(
        currency, MinorUnits.add(gross, other.gross), MinorUnits.add(toFund, other.toFund));
  }
}
