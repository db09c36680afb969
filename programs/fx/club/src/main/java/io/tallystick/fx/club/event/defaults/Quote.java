package io.tallystick.fx.club.event.defaults;

import io.tallystick.base.Checks;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.rates.Rates.Rate;
import io.tallystick.fx.trades.rates.Valuation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** "EUR/USD 1.25": one euro costs 1.25 dollars. The rate is above 0. */
public record Quote(CurrencyPair pair, BigDecimal rate) {
  private static final MathContext CROSS_RATE = new MathContext(8);

  public Quote {
    Checks.that(rate.signum() > 0, "a rate is above 0");
    rate = new BigDecimal(rate.stripTrailingZeros().toPlainString());
  }

  /** The cross rate of two dollar rates, without haircuts. */
  public static Quote of(Rate base, Rate quote) {
    return new Quote(
        new CurrencyPair(base.currency(), quote.currency()),
        base.usdRate().divide(quote.usdRate(), CROSS_RATE));
  }

  /**
   * What an amount buys of the pair's other currency, rounded down.
   *
   * @param scale decimal places of the other currency
   */
  public BigDecimal worth(String currency, BigDecimal amount, int scale) {
    return pair.base().equals(currency)
        ? amount.multiply(rate).setScale(scale, RoundingMode.DOWN)
        : amount.divide(rate, scale, RoundingMode.DOWN);
  }

  /** Whether the rate differs from the cross rate by no more than the two haircuts. */
  public boolean isWithinHaircuts(Rate base, Rate quote) {
    return rate.multiply(value(quote, 1)).compareTo(value(base, -1)) >= 0
        && rate.multiply(value(quote, -1)).compareTo(value(base, 1)) <= 0;
  }

  private static BigDecimal value(Rate rate, int sign) {
    return rate.usdRate()
        .multiply(BigDecimal.valueOf(Valuation.PPM + sign * (long) rate.haircutPpm()));
  }
}
