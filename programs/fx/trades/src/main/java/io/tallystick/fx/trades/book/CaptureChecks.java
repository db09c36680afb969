package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.TradeError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Validates trades on capture. Pure. */
public final class CaptureChecks {

  private static final int YEARS_MAX = 20;
  private static final BigDecimal HALF = new BigDecimal("0.5");

  /** Rounding moves a rate by at most this share of it: one basis point. */
  private static final BigDecimal ROUNDING_MAX = new BigDecimal("0.0001");

  private final Scales scales;
  private final ValueDates valueDates;
  private final CutOffs cutOffs;

  public CaptureChecks(Scales scales, ValueDates valueDates, CutOffs cutOffs) {
    this.scales = scales;
    this.valueDates = valueDates;
    this.cutOffs = cutOffs;
  }

  /** Fails with the code of the first rule that its amounts or dates violate. */
  public void check(Trade trade) {
    checkAmounts(trade.terms());
    checkValueDate(trade.terms());
  }

  /** Whether the trade's matching cut-off has passed. */
  public boolean isTooLateToMatch(Terms terms, Instant moment) {
    return cutOffs.matching().isOver(terms.valueDate(), moment);
  }

  private void checkAmounts(Terms terms) {
    BigDecimal base = BigDecimal.valueOf(terms.baseAmount(), scales.of(terms.pair().base()));
    BigDecimal quote = BigDecimal.valueOf(terms.quoteAmount(), scales.of(terms.pair().quote()));
    if (!fitRate(base, quote, terms.rate())) {
      String stated = quote.toPlainString();
      BigDecimal derived =
          base.multiply(terms.rate()).setScale(quote.scale(), RoundingMode.HALF_EVEN);
      throw TradeError.RATE_AMOUNT_MISMATCH
          .as(ErrorKind.UNPROCESSABLE)
          .field(
              "quote_amount",
              stated,
              "the trade has %s %s, its rate gives %s"
                  .formatted(stated, terms.pair().quote(), derived.toPlainString()));
    }
  }

  /**
   * Whether two stated amounts agree with a rate, which may be rounded, and may be the price of 100
   * units. Each amount has the scale of its currency.
   *
   * <p>The caller must settle these two amounts. An amount that it derives from such a rate would
   * be wrong, by a factor of up to 100.
   */
  public static boolean fitRate(BigDecimal base, BigDecimal quote, BigDecimal rate) {
    return fitUnitRate(base, quote, rate) || fitUnitRate(base, quote, rate.movePointLeft(2));
  }

  private static boolean fitUnitRate(BigDecimal base, BigDecimal quote, BigDecimal rate) {
    if (fitRateExactly(base, quote, rate)) {
      return true;
    }
    BigDecimal amountRounding = quote.ulp().max(base.ulp().multiply(rate)).multiply(HALF);
    BigDecimal tolerance = base.multiply(rounding(rate)).add(amountRounding);
    return base.multiply(rate).subtract(quote).abs().compareTo(tolerance) <= 0;
  }

  /**
   * Half a unit of a rate's last place. A short rate has lost its trailing zeros, so 1.1 counts as
   * 1.1000, and 6 as 6.000.
   */
  private static BigDecimal rounding(BigDecimal rate) {
    Checks.that(rate.signum() > 0, "a rate is above zero");
    BigDecimal half = rate.stripTrailingZeros().ulp().multiply(HALF);
    while (half.compareTo(rate.multiply(ROUNDING_MAX)) > 0) {
      half = half.movePointLeft(1);
    }
    return half;
  }

  /**
   * Either amount may have been agreed, with the other derived from the rate. One of the two
   * therefore has to be within a minor unit of the value derived from the other. Each amount has
   * the scale of its currency.
   */
  public static boolean fitRateExactly(BigDecimal base, BigDecimal quote, BigDecimal rate) {
    return areNear(base.multiply(rate).setScale(quote.scale(), RoundingMode.HALF_EVEN), quote)
        || areNear(quote.divide(rate, base.scale(), RoundingMode.HALF_EVEN), base);
  }

  /** Whether two amounts of the same scale differ by at most one minor unit. */
  private static boolean areNear(BigDecimal one, BigDecimal other) {
    return one.subtract(other).unscaledValue().abs().compareTo(BigInteger.ONE) <= 0;
  }

  private void checkValueDate(Terms terms) {
    LocalDate date = terms.valueDate();
    if (date.isBefore(terms.tradeDate())) {
      throw TradeError.VALUE_DATE_TOO_EARLY.field(
          "value_date", date.toString(), "not before the trade date " + terms.tradeDate());
    }
    if (date.isAfter(terms.tradeDate().plusYears(YEARS_MAX))) {
      throw TradeError.VALUE_DATE_TOO_LATE.field(
          "value_date",
          date.toString(),
          "at most " + YEARS_MAX + " years after the trade date " + terms.tradeDate());
    }
    if (!valueDates.isGood(terms.pair(), date)) {
      throw TradeError.VALUE_DATE_NOT_GOOD.field(
          "value_date",
          date.toString(),
          "%s does not settle on %s; the next good date is %s"
              .formatted(terms.pair(), date, valueDates.nextGood(terms.pair(), date)));
    }
  }

  /** The refusal of a trade that arrives at a moment; empty before its cut-offs. */
  public Optional<TallystickException> missedCutOff(Terms terms, Instant moment) {
    CurrencyPair pair = terms.pair();
    for (String currency : List.of(pair.base(), pair.quote())) {
      CutOff cutOff = cutOffs.byCurrency().get(currency);
      if (cutOff != null && cutOff.isOver(terms.valueDate(), moment)) {
        return Optional.of(late(terms, "the cut-off of " + currency + " was " + cutOff));
      }
    }
    if (isTooLateToMatch(terms, moment)) {
      return Optional.of(late(terms, "trades of that date matched until " + cutOffs.matching()));
    }
    return Optional.empty();
  }

  private static TallystickException late(Terms terms, String rule) {
    return TradeError.AFTER_CUT_OFF.field("value_date", terms.valueDate().toString(), rule);
  }
}
