package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.Quote;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.currency.AmountBound;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.rates.Rates.Rate;
import io.tallystick.program.event.Evidence;
import java.math.BigDecimal;

/**
 * A liquidity provider's offer.
 *
 * @param currency the missing one
 * @param amount minor units of it that the provider pays
 * @param reference makes a repeat harmless
 * @param isRateChecked whether a rate beyond the haircuts is meant
 */
public record Offer(
    String provider,
    String currency,
    long amount,
    Quote quote,
    String reference,
    boolean isRateChecked) {
  /** The order that sells a bank's long balance on these terms. */
  CoverOrdered order(DefaultContext desk, String bank) {
    CurrencyPair pair = quote.pair();
    Admission.checkCurrency(desk.tables(), pair.base());
    Admission.checkCurrency(desk.tables(), pair.quote());
    if (!pair.has(currency)) {
      throw refused(
          DeskError.CURRENCY_NOT_IN_PAIR.code(),
          "%s is not in %s: name the pair of the missing currency and the one that is sold"
              .formatted(currency, pair));
    }
    AmountBound.check(amount, "amount");
    BigDecimal units = desk.units(amount, currency);
    BigDecimal bought = quote.worth(currency, units, desk.scale(pair.other(currency)));
    if (bought.signum() == 0) {
      throw refused(
          DeskError.COVER_TOO_SMALL.code(),
          "%s buys no %s at this rate: cover more"
              .formatted(desk.text(currency, amount), pair.other(currency)));
    }
    return new CoverOrdered(bank, currency, units, provider, bought, quote, reference);
  }

  /** Refuses an unusual rate unless it is meant. Returns what the second person sees of it. */
  Evidence checkRate(DefaultContext desk) {
    Rate base = desk.rate(quote.pair().base());
    Rate quoted = desk.rate(quote.pair().quote());
    String typed = quote.rate().toPlainString();
    String usual = Quote.of(base, quoted).rate().toPlainString();
    Evidence evidence = Evidence.NONE.typed("Rate", typed, "the table rates", usual);
    if (quote.isWithinHaircuts(base, quoted)) {
      return evidence;
    }
    if (!isRateChecked) {
      throw refused(
          DeskError.RATE_UNUSUAL.code(),
          "%s %s differs from the table's %s by more than the haircuts: load current rates, or confirm it with --rates-checked"
              .formatted(quote.pair(), typed, usual));
    }
    return evidence.and("The requester accepted that it differs by more than the haircuts.");
  }
}
