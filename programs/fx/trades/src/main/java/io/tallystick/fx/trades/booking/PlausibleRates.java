package io.tallystick.fx.trades.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.rates.Rates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.Optional;

/** Compares the ratio of a trade's two amounts with the desk's rates. Pure. */
public final class PlausibleRates {
  /** No market moves by this factor, but an inverse rate or a wrong unit often does. */
  private static final BigDecimal FACTOR_MAX = BigDecimal.TEN;

  private static final MathContext RATE_SHOWN = new MathContext(6);

  private final Rates rates;
  private final Scales scales;

  public PlausibleRates(Rates rates, Scales scales) {
    this.rates = rates;
    this.scales = scales;
  }

  /** Empty if the amounts are plausible, or if a currency has no rate at that moment. */
  public Optional<TallystickException> refusal(Terms terms, Instant moment) {
    CurrencyPair pair = terms.pair();
    Optional<Rates.Rate> base = rates.find(pair.base(), moment);
    Optional<Rates.Rate> quote = rates.find(pair.quote(), moment);
    if (base.isEmpty() || quote.isEmpty()) {
      return Optional.empty();
    }
    BigDecimal one = dollars(terms.baseAmount(), base.get());
    BigDecimal other = dollars(terms.quoteAmount(), quote.get());
    if (one.max(other).compareTo(one.min(other).multiply(FACTOR_MAX)) <= 0) {
      return Optional.empty();
    }
    BigDecimal known = base.get().usdRate().divide(quote.get().usdRate(), RATE_SHOWN);
    return Optional.of(
        TradeError.RATE_IMPLAUSIBLE.field(
            "rate",
            terms.rate().toPlainString(),
            "more than ten times away from %s, the desk's rate of %s: state the price of one %s in %s"
                .formatted(known.toPlainString(), pair, pair.base(), pair.quote())));
  }

  private BigDecimal dollars(long minorUnits, Rates.Rate rate) {
    return BigDecimal.valueOf(minorUnits, scales.of(rate.currency())).multiply(rate.usdRate());
  }
}
