package io.tallystick.fx.formats.fix;

import static io.tallystick.fx.formats.fix.FixFields.invalid;
import static io.tallystick.fx.formats.fix.FixFields.refused;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.Legs;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import quickfix.field.AllocQty;
import quickfix.field.AllocSettlCurrency;
import quickfix.field.LastForwardPoints;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LastSpotRate;
import quickfix.field.NoSides;
import quickfix.field.SettlCurrAmt;
import quickfix.field.SettlCurrency;
import quickfix.field.Symbol;

/** The currencies, amounts and rate of a report. They never pass through a double. Pure. */
final class ReportAmounts {
  static final int SIDE = quickfix.field.Side.FIELD;
  static final int CURRENCY = quickfix.field.Currency.FIELD;

  /** CalculatedCcyLastQty, of FIX 5.0: the amount of the currency that was not dealt. */
  static final int CALCULATED = 1056;

  /** SideLastQty, SideCurrency and SideSettlCurrency, of FIX 5.0. */
  static final int SIDE_QUANTITY = 1009;

  static final int SIDE_CURRENCY = 1154;
  private static final int SIDE_SETTLED_IN = 1155;

  private static final Pattern POSITIVE =
      Pattern.compile("(?=.*[1-9])[0-9]{1,15}(\\.[0-9]{0,15})?");

  private final FixFields report;
  private final FixFields side;
  private final DeskRules rules;
  private final CurrencyPair pair;
  private final String dealt;
  private final BigDecimal quantity;
  private final BigDecimal rate;

  /** Fails if one of them is missing or malformed. */
  ReportAmounts(FixFields report, FixFields ownSide, DeskRules rules, long multiplier) {
    this.report = report;
    this.side = ownSide;
    this.rules = rules;
    this.pair = CurrencyPair.parse(report.required(Symbol.FIELD));
    Admission.checkCurrency(rules.tables(), pair.base());
    Admission.checkCurrency(rules.tables(), pair.quote());
    boolean isOnlyInSide =
        stating(CURRENCY).text(CURRENCY).isEmpty() && !side.text(SIDE_CURRENCY).isEmpty();
    this.dealt = isOnlyInSide ? side.text(SIDE_CURRENCY) : stating(CURRENCY).required(CURRENCY);
    if (!pair.has(dealt)) {
      throw invalid(CURRENCY, dealt, "one of the currencies of " + pair);
    }
    this.quantity =
        report.decimal(LastQty.FIELD).multiply(BigDecimal.valueOf(multiplier)).stripTrailingZeros();
    this.rate = report.decimal(LastPx.FIELD);
    requireInPair(report, SettlCurrency.FIELD);
  }

  /** FIX 4.4 has these tags in the side, later versions before it. */
  private FixFields stating(int tag) {
    return side.text(tag).isEmpty() ? report.before(NoSides.FIELD) : side;
  }

  private void requireInPair(FixFields fields, int tag) {
    for (String settled : fields.all(tag)) {
      if (!settled.isEmpty() && !pair.has(settled)) {
        throw refused(
            TradeError.PRODUCT_UNSUPPORTED.code(),
            tag,
            settled,
            "the desk delivers the two currencies of " + pair + " and no other");
      }
    }
  }

  private boolean isBaseDealt() {
    return dealt.equals(pair.base());
  }

  /** The cells of a {@link TradeRow} from {@code side} to {@code rate}. */
  Map<String, String> cells(FixSession.SideOf sideOf) {
    BigDecimal other = otherAmount();

    return Map.of(
        "side", buysBase(sideOf) ? "buy" : "sell",
        "base", pair.base(),
        "quote", pair.quote(),
        "base_amount", (isBaseDealt() ? quantity : other).toPlainString(),
        "quote_amount", (isBaseDealt() ? other : quantity).toPlainString(),
        "rate", rate.toPlainString());
  }

  /** What the bank receives and pays. */
  Legs legs(FixSession.SideOf sideOf, TradeRow rows) {
    return buysBase(sideOf) == isBaseDealt()
        ? rows.legs(dealt, quantity, pair.other(dealt), otherAmount())
        : rows.legs(pair.other(dealt), otherAmount(), dealt, quantity);
  }

  /** 1056 settles only if the rate is rounded or per 100 units, and so cannot give the amount. */
  private BigDecimal otherAmount() {
    FixFields stating = stating(SettlCurrAmt.FIELD);
    if (stating.text(SettlCurrency.FIELD).equals(pair.other(dealt))
        && !stating.text(SettlCurrAmt.FIELD).isEmpty()) {
      return stating.decimal(SettlCurrAmt.FIELD);
    }
    return calculated()
        .filter(stated -> !fitsExactly(stated) && fits(stated))
        .orElseGet(this::derivedAmount);
  }

  private Optional<BigDecimal> calculated() {
    return POSITIVE.matcher(report.text(CALCULATED)).matches()
        ? Optional.of(rounded(report.decimal(CALCULATED), pair.other(dealt)))
        : Optional.empty();
  }

  private boolean fitsExactly(BigDecimal other) {
    BigDecimal own = rounded(quantity, dealt);
    return CaptureChecks.fitRateExactly(
        isBaseDealt() ? own : other, isBaseDealt() ? other : own, rate);
  }

  private boolean fits(BigDecimal other) {
    BigDecimal own = rounded(quantity, dealt);
    return CaptureChecks.fitRate(isBaseDealt() ? own : other, isBaseDealt() ? other : own, rate);
  }

  private BigDecimal derivedAmount() {
    int scale = rules.scales().of(pair.other(dealt));
    return isBaseDealt()
        ? quantity.multiply(rate).setScale(scale, RoundingMode.HALF_UP)
        : quantity.divide(rate, scale, RoundingMode.HALF_UP);
  }

  private boolean buysBase(FixSession.SideOf sideOf) {
    String text = side.required(SIDE);
    if (!text.equals("1") && !text.equals("2")) {
      throw invalid(SIDE, text, "1 (buy) or 2 (sell)");
    }
    return text.equals("1") == (isBaseDealt() || sideOf == FixSession.SideOf.BASE);
  }

  /** A sign in other fields that 32, 15 or 31 means something else. */
  Optional<TallystickException> objection() {
    try {
      requireOneCurrency();
      requireInPair(side, AllocSettlCurrency.FIELD);
      requireInPair(side, SIDE_SETTLED_IN);
      requireWholeSide();
      requireCalculatedAmount();
      requireAllocatedAmount();
      requireAllInRate();
      return Optional.empty();
    } catch (TallystickException objection) {
      return Optional.of(objection);
    }
  }

  private void requireOneCurrency() {
    String ofReport = report.before(NoSides.FIELD).text(CURRENCY);
    if (!ofReport.isEmpty() && !ofReport.equals(dealt)) {
      throw invalid(CURRENCY, ofReport, "one dealt currency, but the side has " + dealt);
    }
  }

  private void requireWholeSide() {
    if (!side.text(SIDE_CURRENCY).isEmpty() && !side.text(SIDE_CURRENCY).equals(dealt)) {
      throw invalid(
          SIDE_CURRENCY, side.text(SIDE_CURRENCY), "one dealt currency, but 15 is " + dealt);
    }
    if (!isAbsent(side, SIDE_QUANTITY)
        && side.decimal(SIDE_QUANTITY).compareTo(report.decimal(LastQty.FIELD)) != 0) {
      throw refused(
          TradeError.QUANTITY_UNSUPPORTED.code(),
          SIDE_QUANTITY,
          side.text(SIDE_QUANTITY),
          "the side's amount has to be that in 32, which is the amount that settles");
    }
  }

  private void requireCalculatedAmount() {
    if (isAbsent(report, CALCULATED)) {
      return;
    }
    BigDecimal stated = rounded(report.decimal(CALCULATED), pair.other(dealt));
    BigDecimal settling = rounded(otherAmount(), pair.other(dealt));
    if (!stated.equals(settling) && !(fitsExactly(stated) && fitsExactly(settling))) {
      throw refused(
          TradeError.RATE_AMOUNT_MISMATCH.code(),
          CALCULATED,
          report.text(CALCULATED),
          "32 and 31 give %s %s: state the full amount in 32, and the rate of %s in 31"
              .formatted(pair.other(dealt), otherAmount().toPlainString(), pair));
    }
  }

  private BigDecimal rounded(BigDecimal amount, String currency) {
    return amount.setScale(rules.scales().of(currency), RoundingMode.HALF_UP);
  }

  /** An allocation that had its block's amount in 32 would settle the whole block. */
  private void requireAllocatedAmount() {
    BigDecimal allocated = BigDecimal.ZERO;
    for (FixFields part : side.split(AllocQty.FIELD)) {
      allocated =
          isAbsent(part, AllocQty.FIELD) ? allocated : allocated.add(part.decimal(AllocQty.FIELD));
    }
    if (allocated.signum() > 0 && allocated.compareTo(report.decimal(LastQty.FIELD)) != 0) {
      throw refused(
          TradeError.QUANTITY_UNSUPPORTED.code(),
          AllocQty.FIELD,
          allocated.toPlainString(),
          "the allocations have to add up to 32, which is the amount that settles");
    }
  }

  private void requireAllInRate() {
    if (!isAbsent(report, LastForwardPoints.FIELD)
        && !isAbsent(report, LastSpotRate.FIELD)
        && report.decimal(LastSpotRate.FIELD).compareTo(rate) == 0) {
      throw refused(
          TradeError.PRICE_UNSUPPORTED.code(),
          LastForwardPoints.FIELD,
          report.text(LastForwardPoints.FIELD),
          "31 equals the spot rate in 194: state the rate with its forward points in 31");
    }
  }

  private static boolean isAbsent(FixFields fields, int tag) {
    return fields.text(tag).isEmpty() || fields.isNothing(tag);
  }
}
