package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quickfix.field.AllocQty;
import quickfix.field.LastForwardPoints;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LastSpotRate;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoSides;
import quickfix.field.OrderID;
import quickfix.field.SecuritySubType;
import quickfix.field.SecurityType;
import quickfix.field.SettlCurrAmt;
import quickfix.field.SettlDate;
import quickfix.field.Symbol;
import quickfix.field.TrdType;

/**
 * Splits the report of a swap. Each leg is a set of values that make the report one of an outright
 * trade. Pure.
 *
 * <p>Venues state the legs in the group 555, or the near leg as a trade and the far leg in 192, 193
 * and a rate.
 */
final class SwapLegs {
  private static final int LEGS = 555;
  private static final int LEG_SYMBOL = 600;
  private static final int LEG_CURRENCY = 556;
  private static final int LEG_SIDE = 624;
  private static final int LEG_DATE = 588;
  private static final int LEG_RATE = 637;
  private static final int LEG_CALCULATED = 1074;
  private static final int LEG_SETTLED_IN = 675;
  private static final int LEG_REF = 654;
  private static final int LEG_ID = 1788;
  private static final int FAR_QTY = 192;
  private static final int FAR_DATE = 193;
  private static final int FAR_POINTS = 641;
  private static final int SWAP_POINTS = 1071;
  private static final int REPORTING_TYPE = 442;
  private static final int SIDE_REPORTING_TYPE = 752;

  /** LastPx2, a tag of the venues. */
  private static final int FAR_RATE = 6160;

  /** 360T's order book has swap points in 31, and each leg's fill in these tags. */
  private static final int NEAR_FILL_RATE = 9630;

  private static final int FAR_FILL_RATE = 9631;
  private static final int FAR_FILL_QTY = 9617;
  private static final int NEAR_OTHER_AMOUNT = 9611;
  private static final int FAR_OTHER_AMOUNT = 9618;

  /** RegulatoryLegRefID: the leg to which a UTI belongs. */
  private static final int UTI_LEG = 2411;

  /** The field table refuses these in any report that is not read as a swap. */
  static final Set<Integer> TAGS =
      Set.of(
          LEGS,
          LEG_SYMBOL,
          LEG_CURRENCY,
          LEG_SIDE,
          LEG_DATE,
          LEG_RATE,
          LegQuantities.LEG_LAST_QTY,
          LegQuantities.LEG_QTY,
          LegQuantities.LEG_ORDER_QTY,
          LEG_CALCULATED,
          LEG_SETTLED_IN,
          LEG_REF,
          FAR_QTY,
          FAR_DATE,
          FAR_POINTS,
          REPORTING_TYPE,
          SIDE_REPORTING_TYPE);

  private static final Pattern SIGNED = Pattern.compile("-?[0-9]{1,20}(\\.[0-9]{0,20})?");

  private final FixFields report;
  private final FixFields side;
  private final FixSession.Dialect dialect;

  SwapLegs(FixFields report, FixFields ownSide, FixSession.Dialect dialect) {
    this.report = report;
    this.side = ownSide;
    this.dialect = dialect;
  }

  static boolean isSwap(FixFields report) {
    // The report of one leg may describe both, and the other leg has a report of its own.
    return !isOneLeg(report)
        && (report.first(LEGS).equals("2")
            || (report.isNothing(LEGS)
                && !report.isNothing(farQuantityTag(report))
                && !report.isNothing(FAR_DATE)));
  }

  private static int farQuantityTag(FixFields report) {
    return report.isNothing(FAR_FILL_QTY) ? FAR_QTY : FAR_FILL_QTY;
  }

  /** Whether the two sides of a report are both the bank's: they have one order, and no parties. */
  static boolean hasSideForEachLeg(FixFields report) {
    List<String> orders = report.all(OrderID.FIELD);
    return report.first(LEGS).equals("2")
        && report.first(NoSides.FIELD).equals("2")
        && report.isNothing(NoPartyIDs.FIELD)
        && orders.size() == 2
        && orders.get(0).equals(orders.get(1))
        && !ReportReader.isPlaceholder(orders.get(0))
        && report.all(ReportAmounts.SIDE).equals(report.all(LEG_SIDE));
  }

  static boolean isOneLeg(FixFields report) {
    return report.first(REPORTING_TYPE).equals("2")
        || report.first(SIDE_REPORTING_TYPE).equals("2");
  }

  /** Swap points describe two legs, so one trade would be half of the deal. */
  static Optional<TallystickException> missingLeg(FixFields report) {
    return report.isNothing(SWAP_POINTS) || isOneLeg(report)
        ? Optional.empty()
        : Optional.of(
            unsupported(
                report, SWAP_POINTS, "state both legs of the swap, or mark one leg with 442=2"));
  }

  /** Whether a report has the product or the type of a swap, even if it states only one leg. */
  static boolean isMarkedAsSwap(FixFields report) {
    return report.first(SecurityType.FIELD).equals("FXSWAP")
        || report.first(SecuritySubType.FIELD).endsWith("SWAP")
        || report.first(TrdType.FIELD).equals("65");
  }

  /** Each leg of a drop copy as an outright trade; without sides if it is incomplete. */
  static List<FixFields> asFarAsStated(FixFields report, FixSession.Dialect dialect) {
    if (!isSwap(report)) {
      return stated(report);
    }
    try {
      return new SwapLegs(report, report, dialect).legs().stream().map(report::with).toList();
    } catch (TallystickException incomplete) {
      return stated(report.with(alone(new HashMap<>(Map.of(ReportAmounts.SIDE, "")))));
    }
  }

  /** Quantity (32), rate (31) and value date (64) of each leg, unchecked. Never fails. */
  static List<FixFields> stated(FixFields report) {
    String quantity = report.first(DropCopies.quantityTag(report));
    FixFields near = report.with(Map.of(LastQty.FIELD, quantity));
    if (!isSwap(report)) {
      return List.of(near);
    }
    if (report.isNothing(LEGS)) {
      return List.of(
          near,
          report.with(
              leg(
                  report.first(farQuantityTag(report)),
                  report.first(FAR_RATE),
                  report.first(FAR_DATE))));
    }
    try {
      return report.group(LEGS).stream()
          .map(
              leg ->
                  report.with(
                      leg(
                          IntStream.of(LegQuantities.LEG_LAST_QTY, LegQuantities.LEG_QTY)
                              .mapToObj(leg::first)
                              .filter(text -> !text.isEmpty())
                              .findFirst()
                              .orElse(quantity),
                          leg.first(LEG_RATE),
                          leg.first(LEG_DATE))))
          .collect(
              Collectors.collectingAndThen(
                  Collectors.toList(), legs -> legs.isEmpty() ? List.of(near) : legs));
    } catch (TallystickException malformed) {
      return List.of(near);
    }
  }

  private static Map<Integer, String> leg(String quantity, String rate, String date) {
    return new HashMap<>(
        Map.of(LastQty.FIELD, quantity, LastPx.FIELD, rate, SettlDate.FIELD, date));
  }

  /** The near leg, then the far leg. */
  List<Map<Integer, String>> legs() {
    return report.isNothing(LEGS) ? sideBySide() : grouped();
  }

  private List<Map<Integer, String>> sideBySide() {
    int quantityTag = DropCopies.quantityTag(report);
    BigDecimal near = report.decimal(quantityTag);
    BigDecimal far = report.decimal(farQuantityTag(report));
    if (quantityTag == LastQty.FIELD && report.isNothing(FAR_FILL_QTY)) {
      far = new LegQuantities(report).filledOf(FAR_QTY);
    }
    if (!report.date(FAR_DATE).isAfter(report.date(SettlDate.FIELD))) {
      throw unsupported(report, FAR_DATE, "the far leg settles after the near leg in 64");
    }
    Map<Integer, String> farLeg = alone(leg(far.toPlainString(), farRate(), report.text(FAR_DATE)));
    farLeg.put(ReportAmounts.SIDE, sideOf(FixSession.SwapSide.FAR));
    Map<Integer, String> nearLeg =
        new HashMap<>(
            Map.of(
                LastQty.FIELD,
                near.toPlainString(),
                ReportAmounts.SIDE,
                sideOf(FixSession.SwapSide.NEAR)));
    // In a swap, 195 may be the points between the legs.
    nearLeg.put(LastForwardPoints.FIELD, "");
    if (!report.isNothing(FAR_FILL_RATE)) {
      nearLeg.put(LastPx.FIELD, report.decimal(NEAR_FILL_RATE).toPlainString());
      nearLeg.put(ReportAmounts.CALCULATED, report.text(NEAR_OTHER_AMOUNT));
      farLeg.put(ReportAmounts.CALCULATED, report.text(FAR_OTHER_AMOUNT));
    }
    return Stream.of(nearLeg, farLeg).map(leg -> withUti(leg, "")).toList();
  }

  private String farRate() {
    for (int tag : List.of(FAR_FILL_RATE, FAR_RATE)) {
      if (!report.isNothing(tag)) {
        return report.decimal(tag).toPlainString();
      }
    }
    String points = report.text(FAR_POINTS);
    if (!SIGNED.matcher(points).matches()) {
      throw FixFields.refused(
          ProgramError.FIELD_MISSING.code(),
          FAR_RATE,
          "",
          "state the rate of the far leg, or its forward points in 641 and the spot rate in 194");
    }
    return report.decimal(LastSpotRate.FIELD).add(new BigDecimal(points)).toPlainString();
  }

  private String sideOf(FixSession.SwapSide leg) {
    String stated = buyOrSell(side, ReportAmounts.SIDE);
    FixSession.SwapSide described =
        dialect
            .swapSide()
            .orElseThrow(
                () ->
                    unsupported(
                        side,
                        ReportAmounts.SIDE,
                        "venues differ in the leg that it describes: set the session's swap_side to near or far"));
    return described == leg ? stated : opposite(stated);
  }

  private List<Map<Integer, String>> grouped() {
    List<FixFields> entries = new ArrayList<>(report.group(LEGS));
    if (entries.size() != 2) {
      throw unsupported(report, LEGS, "state the two legs after their count");
    }
    entries.sort(Comparator.comparing(entry -> entry.date(LEG_DATE)));
    List<BigDecimal> quantities = new LegQuantities(report).of(entries);
    CurrencyPair pair = CurrencyPair.parse(report.required(Symbol.FIELD));
    List<Map<Integer, String>> legs = new ArrayList<>();
    for (FixFields entry : entries) {
      if (!entry.text(LEG_SYMBOL).isEmpty()
          && !CurrencyPair.parse(entry.text(LEG_SYMBOL)).equals(pair)) {
        throw unsupported(entry, LEG_SYMBOL, "both legs of a swap have the pair in 55");
      }
      if (!entry.text(LEG_SETTLED_IN).isEmpty() && !pair.has(entry.text(LEG_SETTLED_IN))) {
        throw FixFields.refused(
            TradeError.PRODUCT_UNSUPPORTED.code(),
            LEG_SETTLED_IN,
            entry.text(LEG_SETTLED_IN),
            "the desk delivers the two currencies of " + pair + " and no other");
      }
      Map<Integer, String> leg =
          alone(
              leg(
                  quantities.get(legs.size()).toPlainString(),
                  entry.decimal(LEG_RATE).toPlainString(),
                  entry.text(LEG_DATE)));
      leg.put(ReportAmounts.CALCULATED, entry.text(LEG_CALCULATED));
      leg.put(
          ReportAmounts.SIDE,
          entry.text(LEG_SIDE).isEmpty()
              ? sideOf(legs.isEmpty() ? FixSession.SwapSide.NEAR : FixSession.SwapSide.FAR)
              : legSide(entry));
      if (!entry.text(LEG_CURRENCY).isEmpty()) {
        leg.put(ReportAmounts.CURRENCY, entry.text(LEG_CURRENCY));
        leg.put(ReportAmounts.SIDE_CURRENCY, "");
      }
      legs.add(withUti(leg, entry.text(entry.text(LEG_ID).isEmpty() ? LEG_REF : LEG_ID)));
    }
    return legs;
  }

  /** A report of both sides has the same legs for each, so it has to say whose they are. */
  private String legSide(FixFields entry) {
    String stated = buyOrSell(entry, LEG_SIDE);
    String own = side.text(ReportAmounts.SIDE);
    if (report.first(NoSides.FIELD).equals("2")
        && !own.equals("B")
        && !own.equals("C")
        && !hasSideForEachLeg(report)) {
      throw unsupported(
          side,
          ReportAmounts.SIDE,
          "with two sides, state B if the legs are as the bank dealt them, or C if they are the opposite");
    }
    return own.equals("C") ? opposite(stated) : stated;
  }

  /** Removes the values that describe the whole swap, or its other leg. */
  private static Map<Integer, String> alone(Map<Integer, String> leg) {
    IntStream.of(
            ReportAmounts.CALCULATED,
            ReportAmounts.SIDE_QUANTITY,
            SettlCurrAmt.FIELD,
            LastForwardPoints.FIELD,
            AllocQty.FIELD)
        .forEach(tag -> leg.put(tag, ""));
    return leg;
  }

  /** One UTI is that of both legs. Of several, a leg has only the one that names it. */
  private Map<Integer, String> withUti(Map<Integer, String> leg, String name) {
    List<FixFields> utis = ReportReader.utis(report);
    leg.put(
        FixDictionary.UTI,
        utis.stream()
            .filter(
                id ->
                    id.first(UTI_LEG).isEmpty() ? utis.size() == 1 : id.first(UTI_LEG).equals(name))
            .map(id -> id.first(FixDictionary.UTI))
            .findFirst()
            .orElse(""));
    leg.put(ReportReader.UTI_TYPE, "");
    return leg;
  }

  private static String buyOrSell(FixFields fields, int tag) {
    String text = fields.required(tag);
    if (!text.equals("1") && !text.equals("2")) {
      throw FixFields.invalid(tag, text, "1 (buy) or 2 (sell)");
    }
    return text;
  }

  private static String opposite(String side) {
    return side.equals("1") ? "2" : "1";
  }

  /** The refusal of two legs that are no swap, such as those of a block. */
  static TallystickException noSwap(FixFields report) {
    return unsupported(
        report,
        LEGS,
        "the legs of a swap have opposite sides and different value dates: report other legs as trades of their own");
  }

  private static TallystickException unsupported(FixFields fields, int tag, String remedy) {
    return FixFields.refused(TradeError.LEGS_UNSUPPORTED.code(), tag, fields.first(tag), remedy);
  }
}
