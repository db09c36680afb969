package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.currency.CurrencyPair;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * Amounts, rate and dates of an exchange.
 *
 * @param baseAmount minor units of the base currency, above 0
 * @param quoteAmount minor units of the quote currency, above 0
 * @param rate price of one or of 100 units of the base currency, as stated but without trailing
 *     zeros. It may be rounded, so no amount is derived from it
 */
public record Terms(
    CurrencyPair pair,
    long baseAmount,
    long quoteAmount,
    BigDecimal rate,
    LocalDate tradeDate,
    LocalDate valueDate) {
  public Terms {
    rate = rate.stripTrailingZeros();
  }
}
