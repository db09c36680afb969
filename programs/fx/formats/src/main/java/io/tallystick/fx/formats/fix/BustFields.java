package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.book.BustedTerms;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.load.FixSession;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.stream.Stream;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.SettlCurrAmt;
import quickfix.field.SettlCurrency;
import quickfix.field.SettlDate;

/**
 * Compares a bust, or one of its legs, with a fill. Engines put 0 into fields that they do not
 * state. A malformed field fails the comparison with its refusal. Pure.
 *
 * @param pair and {@code counterparty}: empty unless the bust states them
 */
record BustFields(
    FixFields leg,
    Optional<CurrencyPair> pair,
    Optional<String> counterparty,
    FixSession.Dialect dialect,
    Scales scales)
    implements BustedTerms {

  @Override
  public boolean agreeWith(Trade fill) {
    if (leg.isNothing(ReportAmounts.SIDE)) {
      return agreeWithEitherSideOf(fill);
    }
    String currency =
        dialect.sideOf() == FixSession.SideOf.BASE || dealt().isEmpty()
            ? pair.orElse(fill.terms().pair()).base()
            : dealt();
    String side = fill.receivedCurrency().equals(currency) ? "1" : "2";
    return leg.text(ReportAmounts.SIDE).equals(side) && agreeWithEitherSideOf(fill);
  }

  @Override
  public boolean agreeWithEitherSideOf(Trade fill) {
    Terms terms = fill.terms();
    return counterparty.map(fill.counterparty()::equals).orElse(true)
        && (leg.isNothing(SettlDate.FIELD) || leg.date(SettlDate.FIELD).equals(terms.valueDate()))
        && (leg.isNothing(LastQty.FIELD) || hasQuantity(terms))
        && (leg.isNothing(LastPx.FIELD) || hasRate(terms))
        && (leg.isNothing(SettlCurrAmt.FIELD) || hasOtherAmount(terms));
  }

  private String dealt() {
    return leg.text(ReportAmounts.CURRENCY);
  }

  private boolean hasQuantity(Terms terms) {
    BigDecimal quantity =
        leg.decimal(LastQty.FIELD).multiply(BigDecimal.valueOf(dialect.multiplier()));
    return Stream.of(terms.pair().base(), terms.pair().quote())
        .filter(currency -> dealt().isEmpty() || dealt().equals(currency))
        .anyMatch(currency -> hasAmount(terms, currency, quantity));
  }

  private boolean hasRate(Terms terms) {
    BigDecimal rate = leg.decimal(LastPx.FIELD);
    return rate.compareTo(terms.rate()) == 0
        || CaptureChecks.fitRateExactly(
            amount(terms, terms.pair().base()), amount(terms, terms.pair().quote()), rate);
  }

  /** As in a fill, 119 counts only in the currency that was not dealt. */
  private boolean hasOtherAmount(Terms terms) {
    String currency = leg.text(SettlCurrency.FIELD);
    return !terms.pair().has(currency)
        || currency.equals(dealt())
        || hasAmount(terms, currency, leg.decimal(SettlCurrAmt.FIELD));
  }

  private boolean hasAmount(Terms terms, String currency, BigDecimal stated) {
    return stated
        .setScale(scales.of(currency), RoundingMode.HALF_UP)
        .equals(amount(terms, currency));
  }

  private BigDecimal amount(Terms terms, String currency) {
    return BigDecimal.valueOf(
        currency.equals(terms.pair().base()) ? terms.baseAmount() : terms.quoteAmount(),
        scales.of(currency));
  }
}
