package io.tallystick.fx.fix;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.calendar.ValueDates;
import io.tallystick.fx.currency.CurrencyPair;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.trades.Admission;
import io.tallystick.fx.exchange.FileCapture;
import io.tallystick.fx.load.Bics;
import io.tallystick.fx.load.DeskTables;
import io.tallystick.fx.load.FixSession;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeRow;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.ExecType;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.NoLegs;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoSides;
import quickfix.field.PartyID;
import quickfix.field.PartyRole;
import quickfix.field.SettlCurrAmt;
import quickfix.field.SettlCurrency;
import quickfix.field.SettlDate;
import quickfix.field.Symbol;
import quickfix.field.TradeDate;
import quickfix.field.TradeReportID;
import quickfix.field.TradeReportRefID;
import quickfix.field.TradeReportTransType;
import quickfix.field.TradeReportType;

/**
 * Reads the trade capture reports (AE) of one session. Amounts never pass through a double. Pure.
 */
final class ReportReader {
  /** Code of a report with legs. */
  static final String LEGS_UNSUPPORTED = "legs_unsupported";

  static final int SIDE = quickfix.field.Side.FIELD;
  static final int CURRENCY = quickfix.field.Currency.FIELD;

  private static final Pattern DECIMAL =
      Pattern.compile("[0-9]{1,20}(\\.[0-9]{0,20})?|\\.[0-9]{1,20}");
  private static final Pattern DATE = Pattern.compile("[0-9]{8}");

  /** Decline, no/was, cancel and break; cancelled, replaced, corrected and busted. */
  private static final Map<Integer, Set<String>> NOT_NEW =
      Map.of(
          TradeReportType.FIELD,
          Set.of("3", "5", "6", "7"),
          ExecType.FIELD,
          Set.of("4", "5", "G", "H"));

  private final FixSession session;
  private final DeskRules rules;
  private final Bics bics;
  private final TradeRow rows;

  ReportReader(FixSession session, DeskRules rules) {
    this.session = session;
    this.rules = rules;
    this.bics = rules.tables().bics();
    this.rows = new TradeRow(rules.scales(), new ValueDates(rules.calendars()));
  }

  /** Fails with the refusal of the report. */
  TradeMessage read(Message report) {
    Action action = action(report);
    Map<String, String> cells = new HashMap<>(Map.of("party", session.member()));
    if (action != Action.CANCEL) {
      if (report.hasGroup(NoLegs.FIELD)) {
        throw refused(
            LEGS_UNSUPPORTED,
            NoLegs.FIELD,
            text(report, NoLegs.FIELD),
            "report each leg of a swap as a trade of its own");
      }
      Group side = ownSide(report);
      cells.put("counterparty", counterparty(report, side));
      addAmounts(report, side, cells);
      cells.put("trade_date", date(report, TradeDate.FIELD).toString());
      cells.put("value_date", date(report, SettlDate.FIELD).toString());
      cells.put("uti", text(report, FixDictionary.UTI));
    }
    return rows.message(
        action,
        required(report, TradeReportID.FIELD),
        action == Action.NEW ? "" : required(report, TradeReportRefID.FIELD),
        column -> cells.getOrDefault(column, ""));
  }

  /** A correction that was taken for a new trade would settle twice, so doubt is a refusal. */
  private static Action action(Message report) {
    String type = text(report, TradeReportTransType.FIELD);
    Action action =
        switch (type) {
          case "", "0" -> Action.NEW;
          case "1" -> Action.CANCEL;
          case "2" -> Action.AMEND;
          default ->
              throw invalid(TradeReportTransType.FIELD, type, "0 (new), 1 (cancel) or 2 (replace)");
        };
    boolean isChange =
        (type.isEmpty() && report.isSetField(TradeReportRefID.FIELD))
            || NOT_NEW.entrySet().stream()
                .anyMatch(tag -> tag.getValue().contains(text(report, tag.getKey())));
    if (action == Action.NEW && isChange) {
      throw invalid(
          TradeReportTransType.FIELD,
          type,
          "572, 856 or 150 marks this report as a change: state 1 (cancel) or 2 (replace)");
    }
    return action;
  }

  /**
   * The side that names the bank as executing firm, or else the only one that can be the bank's.
   */
  private Group ownSide(Message report) {
    List<Group> sides = report.getGroups(NoSides.FIELD);
    List<Group> named =
        sides.stream().filter(side -> isOwn(side, PartyRole.EXECUTING_FIRM)).toList();
    List<Group> own =
        !named.isEmpty()
            ? named
            : sides.stream()
                .filter(
                    side ->
                        parties(side, PartyRole.EXECUTING_FIRM)
                            .noneMatch(party -> member(party).isPresent()))
                .filter(side -> !isOwn(side, PartyRole.CONTRA_FIRM))
                .filter(
                    side ->
                        sides.stream()
                            .allMatch(
                                other -> other == side || isOwn(other, PartyRole.CONTRA_FIRM)))
                .toList();
    if (own.size() != 1) {
      throw refused(
          FileCapture.PARTY_DIFFERS,
          NoSides.FIELD,
          "",
          "this session takes trades of "
              + session.member()
              + " only: name it on exactly one side, in 448 with 452=1");
    }
    return own.get(0);
  }

  private boolean isOwn(Group side, int role) {
    return parties(side, role)
        .anyMatch(party -> member(party).equals(Optional.of(session.member())));
  }

  private String counterparty(Message report, Group own) {
    List<String> stated = parties(own, PartyRole.CONTRA_FIRM).toList();
    List<String> names =
        !stated.isEmpty()
            ? stated
            : report.getGroups(NoSides.FIELD).stream()
                .filter(side -> side != own)
                .flatMap(side -> parties(side, PartyRole.EXECUTING_FIRM))
                .toList();
    if (names.isEmpty()) {
      throw refused(
          TradeRow.FIELD_MISSING, PartyID.FIELD, "", "name the counterparty, with 452=17");
    }
    List<String> members =
        names.stream().flatMap(name -> member(name).stream()).distinct().toList();
    if (members.isEmpty()) {
      throw refused(
          DeskTables.MEMBER_UNKNOWN,
          PartyID.FIELD,
          names.get(0),
          "no member has this name, BIC or CompID");
    }
    if (members.size() > 1) {
      throw invalid(PartyID.FIELD, String.join(" ", members), "one counterparty");
    }
    return members.get(0);
  }

  private static Stream<String> parties(Group side, int role) {
    return side.getGroups(NoPartyIDs.FIELD).stream()
        .filter(party -> text(party, PartyRole.FIELD).equals(Integer.toString(role)))
        .map(party -> text(party, PartyID.FIELD));
  }

  private Optional<String> member(String party) {
    return Optional.of(party)
        .filter(rules.tables().members()::containsKey)
        .or(() -> bics.member(party))
        .or(
            () ->
                rules.fixSessions().stream()
                    .filter(one -> one.compId().equals(party))
                    .map(FixSession::member)
                    .findFirst());
  }

  private void addAmounts(Message report, Group side, Map<String, String> cells) {
    CurrencyPair pair = CurrencyPair.parse(required(report, Symbol.FIELD));
    Admission.checkCurrency(rules.tables(), pair.base());
    Admission.checkCurrency(rules.tables(), pair.quote());
    String dealt = required(side, CURRENCY);
    if (!pair.has(dealt)) {
      throw invalid(CURRENCY, dealt, "one of the currencies of " + pair);
    }
    boolean isBaseDealt = dealt.equals(pair.base());
    String other = pair.other(dealt);
    BigDecimal quantity = decimal(report, LastQty.FIELD);
    BigDecimal rate = decimal(report, LastPx.FIELD);
    int scale = rules.scales().of(other);
    BigDecimal otherAmount;
    if (text(side, SettlCurrency.FIELD).equals(other) && side.isSetField(SettlCurrAmt.FIELD)) {
      otherAmount = decimal(side, SettlCurrAmt.FIELD);
    } else {
      otherAmount =
          isBaseDealt
              ? quantity.multiply(rate).setScale(scale, RoundingMode.HALF_UP)
              : quantity.divide(rate, scale, RoundingMode.HALF_UP);
    }
    boolean isOfBase = isBaseDealt || session.sideOf() == FixSession.SideOf.BASE;
    cells.put("side", isBuy(side) == isOfBase ? "buy" : "sell");
    cells.put("base", pair.base());
    cells.put("quote", pair.quote());
    cells.put("base_amount", (isBaseDealt ? quantity : otherAmount).toPlainString());
    cells.put("quote_amount", (isBaseDealt ? otherAmount : quantity).toPlainString());
    cells.put("rate", rate.toPlainString());
  }

  private static boolean isBuy(Group side) {
    String text = required(side, SIDE);
    if (!text.equals("1") && !text.equals("2")) {
      throw invalid(SIDE, text, "1 (buy) or 2 (sell)");
    }
    return text.equals("1");
  }

  private static BigDecimal decimal(FieldMap fields, int tag) {
    String text = required(fields, tag);
    if (!DECIMAL.matcher(text).matches() || new BigDecimal(text).signum() == 0) {
      throw invalid(tag, text, "a number above zero");
    }
    return new BigDecimal(text).stripTrailingZeros();
  }

  static LocalDate date(FieldMap fields, int tag) {
    String text = required(fields, tag);
    try {
      if (DATE.matcher(text).matches()) {
        return LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE);
      }
    } catch (DateTimeException noSuchDay) {
      throw invalid(tag, text, "there is no such day");
    }
    throw invalid(tag, text, "a date such as 20261112");
  }

  /** Empty if the field is missing. */
  static String text(FieldMap fields, int tag) {
    return fields.getOptionalString(tag).orElse("");
  }

  private static String required(FieldMap fields, int tag) {
    String text = text(fields, tag);
    if (text.isEmpty()) {
      throw refused(TradeRow.FIELD_MISSING, tag, "", "this field is required");
    }
    return text;
  }

  private static TallystickException invalid(int tag, String value, String rule) {
    return refused(TradeRow.VALUE_INVALID, tag, value, rule);
  }

  private static TallystickException refused(String code, int tag, String value, String rule) {
    return TallystickException.of(
        ErrorKind.INVALID,
        code,
        "tag " + tag + (value.isEmpty() ? "" : " \"" + value + "\"") + ": " + rule);
  }
}
