package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.PlainDates;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.ReportedLeg;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quickfix.field.AllocAccount;
import quickfix.field.ContraBroker;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecRefID;
import quickfix.field.ExecType;
import quickfix.field.Issuer;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigSendingTime;
import quickfix.field.PartyID;
import quickfix.field.PartyRole;
import quickfix.field.SecondaryExecID;
import quickfix.field.SendingTime;
import quickfix.field.SettlDate;
import quickfix.field.Symbol;
import quickfix.field.TradeDate;
import quickfix.field.TransactTime;

/** The rules that only execution reports (35=8) have. Pure. */
final class DropCopies {
  /** 360T's ProductType. */
  static final int PRODUCT_TYPE = 7071;

  /** ExecTransType, which engines have kept from FIX 4.2. */
  private static final int TRANS_TYPE = 20;

  /** Values of 150 by which an order is accepted, changed, queried or ended. */
  private static final Set<String> ORDER_EVENTS =
      Set.of("0", "3", "4", "5", "6", "7", "8", "9", "A", "B", "C", "D", "E", "L");

  /** Values of 39 of an order that can have a final fill. */
  private static final List<String> FILLED_STATES =
      List.of("1", "2", "3", "4", "5", "6", "B", "C", "E");

  /** Products of 360T's feed of whole deals, which has no orders and no partial fills. */
  private static final Set<String> WHOLE_DEALS = Set.of("FX-SPOT", "FX-FWD", "FX-SWAP");

  /** The market's trade date ends at 17:00 in New York. */
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  private static final int HOURS_TO_MIDNIGHT = 7;

  private static final Pattern TIMESTAMP =
      Pattern.compile("([0-9]{8})-((?:[01][0-9]|2[0-3]):[0-5][0-9]):[0-9]{2}(\\.[0-9]+)?");

  private static final DateTimeFormatter UTC_TIME =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuuMMdd-HH:mm:ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, /* decimalPoint= */ true)
          .toFormatter(Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private DropCopies() {}

  static boolean isOne(FixFields report) {
    return report.first(MsgType.FIELD).equals(MsgType.EXECUTION_REPORT);
  }

  /** Whether it neither reports nor changes a fill. In doubt it does, and becomes a task. */
  static boolean isAboutOrder(FixFields report) {
    String type = report.first(ExecType.FIELD);
    String transType = report.first(TRANS_TYPE);
    return report.all(ExecType.FIELD).size() == 1
        && (type.equals("I")
            || transType.equals("3")
            || (ORDER_EVENTS.contains(type)
                && report.isNothing(ExecRefID.FIELD)
                && report.isNothing(TRANS_TYPE)));
  }

  static Action action(FixFields report) {
    String type = report.required(ExecType.FIELD);
    String transType = report.text(TRANS_TYPE);
    Action action = statedAction(report);
    boolean isFill = List.of("F", "1", "2").contains(type);
    boolean isKnown =
        switch (action) {
          case CANCEL -> type.equals("H") ? !transType.equals("2") : isFill || type.equals("4");
          case AMEND -> isFill || type.equals("G") || type.equals("5");
          default -> isFill && report.isNothing(TRANS_TYPE);
        };
    if (!isKnown) {
      throw FixFields.refused(
          TradeError.STATUS_UNSUPPORTED.code(),
          ExecType.FIELD,
          type,
          "F for a fill, G for its correction or H for its bust");
    }
    String state = report.text(OrdStatus.FIELD);
    if (action != Action.CANCEL && !state.isEmpty() && !FILLED_STATES.contains(state)) {
      throw FixFields.refused(
          TradeError.STATUS_UNSUPPORTED.code(),
          OrdStatus.FIELD,
          state,
          "the order of a final fill has one of the states " + String.join(", ", FILLED_STATES));
    }
    return action;
  }

  private static Action statedAction(FixFields report) {
    String type = report.first(ExecType.FIELD);
    String transType = report.first(TRANS_TYPE);
    if (type.equals("H") || transType.equals("1")) {
      return Action.CANCEL;
    }
    return type.equals("G") || transType.equals("2") ? Action.AMEND : Action.NEW;
  }

  /** Fails for FIX's "no ExecID", without which a fill could not be told from its copy. */
  static String execId(FixFields report, int tag) {
    String id = report.required(tag);
    if (id.equals("0")) {
      throw FixFields.invalid(tag, id, "the id of the execution");
    }
    return id;
  }

  /** The tag with the fill's own quantity. An order's total never counts. */
  static int quantityTag(FixFields report) {
    boolean isWholeDeal =
        WHOLE_DEALS.contains(report.first(PRODUCT_TYPE))
            && report.first(OrdStatus.FIELD).equals("2")
            && statedAction(report) != Action.CANCEL
            && IntStream.of(LastQty.FIELD, CumQty.FIELD, LeavesQty.FIELD)
                .allMatch(report::isNothing);
    return isWholeDeal ? OrderQty.FIELD : LastQty.FIELD;
  }

  /** The bust of a whole swap may keep its product, so only 442 marks a bust as one leg's. */
  static VenueReport.Form form(FixFields report) {
    if (SwapLegs.isSwap(report)) {
      return VenueReport.Form.SWAP;
    }
    boolean isLeg =
        SwapLegs.isOneLeg(report)
            || (statedAction(report) != Action.CANCEL && SwapLegs.isMarkedAsSwap(report));
    return isLeg ? VenueReport.Form.LEG : VenueReport.Form.FILL;
  }

  /** Empty if the timestamp is missing or malformed. */
  static Optional<Instant> time(FixFields report, int tag) {
    try {
      return Optional.of(Instant.from(UTC_TIME.parse(report.first(tag))));
    } catch (DateTimeException notStated) {
      return Optional.empty();
    }
  }

  /**
   * The trade date of the fill that a change names. ExecIDs may restart daily, so without 75 it can
   * only name a fill of its own day.
   */
  static LocalDate changedTradeDate(FixFields change) {
    String time =
        IntStream.of(TransactTime.FIELD, OrigSendingTime.FIELD, SendingTime.FIELD)
            .mapToObj(change::text)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("");
    return tradeDate(
        change.with(Map.of(TransactTime.FIELD, time)),
        change.isNothing(SettlDate.FIELD) ? LocalDate.MAX : change.date(SettlDate.FIELD));
  }

  /** As stated, or else the market's trade date at the time of the fill. */
  static LocalDate tradeDate(FixFields report, LocalDate valueDate) {
    if (!report.text(TradeDate.FIELD).isEmpty() || report.text(TransactTime.FIELD).isEmpty()) {
      return report.date(TradeDate.FIELD);
    }
    String text = report.text(TransactTime.FIELD);
    Matcher time = TIMESTAMP.matcher(text);
    if (!time.matches()) {
      throw FixFields.invalid(
          TransactTime.FIELD, text, "a time such as 20261110-12:00:00, or a trade date in 75");
    }
    LocalDate day =
        PlainDates.compact(
            time.group(1), rule -> FixFields.invalid(TransactTime.FIELD, text, rule));
    LocalDate date =
        day.atTime(LocalTime.parse(time.group(2)))
            .atZone(ZoneOffset.UTC)
            .withZoneSameInstant(NEW_YORK)
            .toLocalDateTime()
            .plusHours(HOURS_TO_MIDNIGHT)
            .toLocalDate();
    while (date.getDayOfWeek() == DayOfWeek.SATURDAY || date.getDayOfWeek() == DayOfWeek.SUNDAY) {
      date = date.plusDays(1);
    }
    // A trade for the same day may be dealt after the roll.
    return date.isAfter(valueDate) && !day.isAfter(valueDate) ? valueDate : date;
  }

  /** The tasks of a refused report: one, or one for each leg. */
  static List<RefusedReport> refused(
      FixFields report, FixSession session, TallystickException refusal) {
    String identity =
        IntStream.of(
                ExecID.FIELD,
                ExecType.FIELD,
                ReportAmounts.SIDE,
                TradeDate.FIELD,
                TransactTime.FIELD,
                PartyID.FIELD,
                OrderID.FIELD,
                AllocAccount.FIELD)
            .mapToObj(tag -> String.join(" ", report.all(tag)))
            .collect(
                Collectors.joining(
                    "\n", "", report.isNothing(ExecID.FIELD) ? report.first(MsgSeqNum.FIELD) : ""));
    String reason = refusal.code() + ": " + Failures.text(refusal);
    List<ReportedLeg> legs = legs(report, session, statedAction(report));
    List<FixFields> outrights = SwapLegs.asFarAsStated(report, session.dialect());
    return IntStream.range(0, legs.size())
        .mapToObj(
            at ->
                RefusedReport.of(
                    legs.get(at),
                    identity,
                    report.first(ExecRefID.FIELD),
                    details(sameLeg(outrights, legs.get(at), at), session.dialect()),
                    reason))
        .toList();
  }

  /** Legs that can be read are sorted by their value dates, and others are not. */
  private static FixFields sameLeg(List<FixFields> outrights, ReportedLeg leg, int place) {
    FixFields inPlace = outrights.get(Math.min(place, outrights.size() - 1));
    return Stream.concat(Stream.of(inPlace), outrights.stream())
        .filter(one -> one.first(SettlDate.FIELD).equals(leg.valueDate()))
        .findFirst()
        .orElse(inPlace);
  }

  /** The further terms that a file needs, as far as they are stated. Never fails. */
  private static String details(FixFields leg, FixSession.Dialect dialect) {
    String dealt = leg.first(ReportAmounts.CURRENCY);
    String sideOf = dialect.sideOf() == FixSession.SideOf.BASE ? "the base currency" : dealt;
    String side = Map.of("1", "buys ", "2", "sells ").get(leg.first(ReportAmounts.SIDE));
    String role = Integer.toString(dialect.counterpartyRole());
    String counterparty =
        Stream.of(
                leg.split(PartyID.FIELD).stream()
                    .filter(party -> party.first(PartyRole.FIELD).equals(role))
                    .map(party -> party.first(PartyID.FIELD)),
                leg.all(ContraBroker.FIELD).stream(),
                leg.isNothing(PRODUCT_TYPE)
                    ? Stream.<String>empty()
                    : leg.all(Issuer.FIELD).stream(),
                dialect.counterparty().stream())
            .flatMap(names -> names)
            .findFirst()
            .orElse("");
    String unit = dialect.multiplier() == 1 ? "" : " times " + dialect.multiplier();
    return Stream.of(
            side == null ? "" : side + sideOf,
            labelled("quantity in ", dealt + unit),
            labelled("counterparty ", counterparty),
            labelled("trade date ", statedTradeDate(leg)))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String labelled(String label, String value) {
    return value.isEmpty() ? "" : label + value;
  }

  private static String statedTradeDate(FixFields leg) {
    try {
      return changedTradeDate(leg).format(DateTimeFormatter.BASIC_ISO_DATE);
    } catch (TallystickException | DateTimeException malformed) {
      return leg.first(TradeDate.FIELD);
    }
  }

  /** The legs as a report of either kind states them. Never fails. */
  static List<ReportedLeg> legs(FixFields report, FixSession session, Action action) {
    List<FixFields> legs = SwapLegs.stated(report);
    String execId = report.first(ExecID.FIELD);
    return legs.stream()
        .map(
            leg ->
                new ReportedLeg(
                    session.member(),
                    session.venue(),
                    action,
                    execId.equals("0") ? "" : execId,
                    report.first(SecondaryExecID.FIELD),
                    report.first(Symbol.FIELD).replace("/", ""),
                    number(leg, LastQty.FIELD),
                    number(leg, LastPx.FIELD),
                    leg.first(SettlDate.FIELD)))
        .toList();
  }

  private static String number(FixFields leg, int tag) {
    try {
      return leg.decimal(tag).toPlainString();
    } catch (TallystickException notStated) {
      return "";
    }
  }
}
