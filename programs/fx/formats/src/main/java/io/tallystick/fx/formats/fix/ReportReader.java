package io.tallystick.fx.formats.fix;

import static io.tallystick.fx.formats.fix.FixFields.invalid;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.BustedTerms;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.LegReferences;
import io.tallystick.fx.trades.book.Legs;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.book.VenueReport.Resent;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import quickfix.FixVersions;
import quickfix.field.Account;
import quickfix.field.AllocAccount;
import quickfix.field.AllocQty;
import quickfix.field.BeginString;
import quickfix.field.ContractMultiplier;
import quickfix.field.ExecID;
import quickfix.field.ExecRefID;
import quickfix.field.ExecType;
import quickfix.field.IndividualAllocID;
import quickfix.field.LastQty;
import quickfix.field.OrdStatus;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.QtyType;
import quickfix.field.SecondaryExecID;
import quickfix.field.SettlDate;
import quickfix.field.Symbol;
import quickfix.field.TradeDate;
import quickfix.field.TradeReportID;
import quickfix.field.TradeReportRefID;
import quickfix.field.TradeReportTransType;
import quickfix.field.TradeReportType;
import quickfix.field.TransactTime;

/**
 * Reads the trade capture reports (AE) and drop copies (8) of one session. {@code fields.txt} lists
 * every tag.
 */
final class ReportReader {

  static final FieldTable FIELDS = new FieldTable(ReportReader.class);

  /** TradeID, of FIX 5.0. */
  private static final int DEAL_ID = 1003;

  /** As a TradeID, any of these would make copies of all trades with equal terms. */
  private static final Set<String> NO_ID = Set.of("", "0", "NONE", "NA", "N/A", "[N/A]");

  /** RegulatoryTradeIDType, of FIX 5.0 SP2. All but 0 are ids of other trades or of the venue. */
  static final int UTI_TYPE = 1906;

  /** ApplResendFlag, of FIX 5.0. */
  private static final int APPLICATION_RESEND = 1352;

  /** From here on, each venue defines its own tags. */
  private static final int VENUE_TAG_MIN = 5000;

  /** Values of 856: decline, no/was, cancel and break. */
  private static final Set<String> CHANGE_TYPES = Set.of("3", "5", "6", "7");

  /** Values of 150: cancelled, replaced, corrected and busted. */
  private static final Set<String> CHANGE_EXEC_TYPES = Set.of("4", "5", "G", "H");

  private final FixSession session;
  private final DeskRules rules;
  private final ReportParties parties;
  private final TradeRow rows;
  private final Set<String> venueNames;

  ReportReader(FixSession session, DeskRules rules) {
    this.session = session;
    this.rules = rules;
    this.parties = new ReportParties(session, rules);
    this.rows = new TradeRow(rules.scales(), new ValueDates(rules.calendars()));
    this.venueNames = rules.namesOfVenue(session.member(), session.venue());
  }

  /** Fails with the refusal of the report. */
  TradeMessage read(FixFields report) {

    boolean isDropCopy = DropCopies.isOne(report);
    Action action = isDropCopy ? DropCopies.action(report) : action(report);
    boolean isSwap = action != Action.CANCEL && SwapLegs.isSwap(report);
    List<FieldTable.Field> fields = OwnDeskReports.unmarked(checked(report, isSwap), report, rules);
    Optional<FieldTable.Finding> refusal = FIELDS.refusal(fields, action);
    if (refusal.isPresent()) {
      throw FixFields.refused(refusal.get());
    }
    Names names =
        new Names(
            action,
            isDropCopy
                ? DropCopies.execId(report, ExecID.FIELD)
                : report.required(referenceTag(report)),
            action == Action.NEW
                ? ""
                : isDropCopy
                    ? DropCopies.execId(report, ExecRefID.FIELD)
                    : report.required(TradeReportRefID.FIELD));
    Optional<FieldTable.Finding> found = FIELDS.objection(fields, action);
    if (action == Action.CANCEL) {
      return cancellation(report, names, found);
    }
    Optional<TallystickException> objection = found.map(FixFields::refused);
    if (!isSwap) {
      return TradeMessage.read(
          () -> trade(report, names, Map.of()), objection.or(() -> SwapLegs.missingLeg(report)));
    }
    try {
      return swap(report, names, objection);
    } catch (TallystickException unreadable) {
      if (isDropCopy) {
        throw objection.orElse(unreadable);
      }
      // A release that ignored the far leg may have acknowledged the report.
      return TradeMessage.read(
          () -> trade(report, names, Map.of()), objection.or(() -> Optional.of(unreadable)));
    }
  }

  /** FIX 5.0 has made 571 optional, and a report without it has its TradeID as its reference. */
  static int referenceTag(FixFields report) {
    boolean isNamedByDeal =
        report.first(BeginString.FIELD).equals(FixVersions.BEGINSTRING_FIXT11)
            && report.first(TradeReportID.FIELD).isEmpty()
            && !isPlaceholder(report.first(DEAL_ID));
    return isNamedByDeal ? DEAL_ID : TradeReportID.FIELD;
  }

  static boolean isPlaceholder(String id) {
    return NO_ID.contains(id.toUpperCase(Locale.ROOT));
  }

  /** For a drop copy, the two references are ExecIDs. */
  private record Names(Action action, String reference, String replaces) {}

  /** The fields on which the table decides. */
  private List<FieldTable.Field> checked(FixFields report, boolean isSwap) {
    boolean isDropCopy = DropCopies.isOne(report);
    String multiplier = Long.toString(session.dialect().multiplier());
    boolean countsUnits =
        !multiplier.equals("1")
            && report.all(ContractMultiplier.FIELD).stream()
                .allMatch(stated -> stated.matches(multiplier + "(\\.0*)?"));
    if (!multiplier.equals("1") && !countsUnits) {
      throw FixFields.refused(
          TradeError.QUANTITY_UNSUPPORTED.code(),
          ContractMultiplier.FIELD,
          report.first(ContractMultiplier.FIELD),
          "the session's multiplier is " + multiplier);
    }
    return report.listed(
        tag ->
            switch (tag) {
              // In a drop copy, 39 describes the order.
              case ExecType.FIELD, OrdStatus.FIELD -> !isDropCopy;
              case ContractMultiplier.FIELD, QtyType.FIELD -> !countsUnits;
              default ->
                  tag >= VENUE_TAG_MIN
                      ? isDropCopy || isSwap
                      : !(isSwap && SwapLegs.TAGS.contains(tag));
            });
  }

  private TradeMessage cancellation(
      FixFields report, Names names, Optional<FieldTable.Finding> objection) {
    boolean isDropCopy = DropCopies.isOne(report);
    boolean isOtherProduct =
        objection
            .filter(
                one ->
                    one.code().equals(TradeError.PRODUCT_UNSUPPORTED.code())
                        || (one.code().equals(TradeError.LEGS_UNSUPPORTED.code()) && !isDropCopy))
            .isPresent();
    String reference = isDropCopy ? LegReferences.fitting(names.reference) : names.reference;
    TradeMessage cancellation =
        rows.message(Action.CANCEL, reference, names.replaces, column -> session.member())
            .delivered(delivery(Action.CANCEL, report, report, statedPair(report), isOtherProduct));
    Optional<Legs> legs = legs(report);
    // The amounts of a whole swap need not be those of either leg.
    if (legs.isEmpty() || SwapLegs.isSwap(report)) {
      return cancellation;
    }
    return cancellation.cancelling(legs.get());
  }

  private TradeMessage swap(
      FixFields report, Names names, Optional<TallystickException> objection) {
    FixFields side = parties.ownSide(parties.sides(report)).fields();
    List<Map<Integer, String>> legs = new SwapLegs(report, side, session.dialect()).legs();
    Names ofFar =
        DropCopies.isOne(report)
            ? names
            : new Names(
                names.action,
                LegReferences.far(names.reference),
                names.replaces.isEmpty() ? "" : LegReferences.far(names.replaces));
    TradeMessage near = TradeMessage.read(() -> trade(report, names, legs.get(0)), objection);
    TradeMessage far = TradeMessage.read(() -> trade(report, ofFar, legs.get(1)), objection);
    if (!near.trade().isSwapWith(far.trade())) {
      throw SwapLegs.noSwap(report);
    }
    return near.withFarLeg(far);
  }

  /**
   * @param leg the values by which a swap's leg differs from its report
   */
  private TradeMessage trade(FixFields whole, Names names, Map<Integer, String> leg) {
    List<ReportParties.Side> sides = parties.sides(whole);
    ReportParties.Side ours = parties.ownSide(sides);
    boolean isDropCopy = DropCopies.isOne(whole);
    FixFields report = (isDropCopy ? ofFill(whole) : whole).with(leg);
    FixFields side = isDropCopy ? report : ours.fields().with(leg);
    Map<String, String> cells = new HashMap<>();
    cells.put("party", session.member());
    cells.put("counterparty", parties.counterparty(whole, sides, ours));
    ReportAmounts amounts = new ReportAmounts(report, side, rules, session.dialect().multiplier());
    cells.putAll(amounts.cells(session.dialect().sideOf()));
    LocalDate tradeDate =
        isDropCopy
            ? DropCopies.tradeDate(report, report.date(SettlDate.FIELD))
            : report.date(TradeDate.FIELD);
    cells.put("trade_date", tradeDate.toString());
    cells.put("value_date", report.date(SettlDate.FIELD).toString());
    cells.put(
        "uti", utis(report).stream().map(id -> id.first(FixDictionary.UTI)).findFirst().orElse(""));
    UnaryOperator<String> cell = column -> cells.getOrDefault(column, "");
    String reference = names.reference;
    if (isDropCopy) {
      Trade fill = rows.message(names.action, LegReferences.fitting(reference), "", cell).trade();
      reference =
          names.action == Action.NEW
              ? LegReferences.fill(reference, report.text(SecondaryExecID.FIELD), fill)
              : LegReferences.correction(reference, tradeDate, fill.side());
    }
    TradeMessage message =
        rows.message(names.action, reference, names.replaces, cell)
            .stating(SettlementTerms.in(OwnDeskReports.system(report, rules)))
            .delivered(
                delivery(
                    names.action,
                    report,
                    side,
                    isDropCopy ? statedPair(report) : Optional.empty(),
                    false));
    return amounts.objection().map(message::objecting).orElse(message);
  }

  /** The allocated amounts of a drop copy are those of its order. */
  private static FixFields ofFill(FixFields report) {
    return report.with(
        Map.of(LastQty.FIELD, report.text(DropCopies.quantityTag(report)), AllocQty.FIELD, ""));
  }

  private Delivery delivery(
      Action action,
      FixFields report,
      FixFields side,
      Optional<CurrencyPair> pair,
      boolean isOtherProduct) {
    Resent resent = Resent.NO;
    if (isSet(report, PossResend.FIELD) || isSet(report, APPLICATION_RESEND)) {
      resent = Resent.REPLAYED;
    } else if (isSet(report, PossDupFlag.FIELD)) {
      resent = Resent.RETRANSMITTED;
    }
    boolean isDropCopy = DropCopies.isOne(report);
    boolean isChange = isDropCopy && action != Action.NEW;
    return new Delivery(
        new VenueReport(
            session.venue(),
            session.name(),
            1,
            ids(report, side),
            resent,
            isDropCopy ? DropCopies.form(report) : VenueReport.Form.CAPTURE_REPORT,
            isChange && action == Action.AMEND
                ? DropCopies.time(report, TransactTime.FIELD)
                : Optional.empty()),
        venueNames,
        pair,
        isOtherProduct,
        isChange ? Optional.of(DropCopies.changedTradeDate(report)) : Optional.empty(),
        isChange && action == Action.CANCEL ? busted(report, pair) : List.of(),
        /* isLate= */ false,
        Optional.empty());
  }

  private List<BustedTerms> busted(FixFields bust, Optional<CurrencyPair> pair) {
    Optional<String> counterparty = parties.statedCounterparty(bust);
    return SwapLegs.asFarAsStated(bust, session.dialect()).stream()
        .<BustedTerms>map(
            leg -> new BustFields(leg, pair, counterparty, session.dialect(), rules.scales()))
        .toList();
  }

  /** Empty for a placeholder such as {@code [N/A]}. */
  private static Optional<CurrencyPair> statedPair(FixFields report) {
    try {
      return Optional.of(CurrencyPair.parse(report.first(Symbol.FIELD)));
    } catch (TallystickException notAPair) {
      return Optional.empty();
    }
  }

  private static boolean isSet(FixFields report, int tag) {
    String flag = report.text(tag);
    if (!List.of("", "N", "Y").contains(flag)) {
      throw invalid(tag, flag, "Y or N");
    }
    return flag.equals("Y");
  }

  /** Equal allocations of one deal differ only in their account or id. 0 is FIX's "no ExecID". */
  private static VenueIds ids(FixFields report, FixFields side) {
    List<String> allocation = new ArrayList<>(side.all(AllocAccount.FIELD));
    allocation.addAll(side.all(IndividualAllocID.FIELD));
    String execId = report.text(ExecID.FIELD);
    String execution =
        execId.isEmpty() || execId.equals("0") ? "" : joined(List.of(execId), allocation);
    String dealId = report.first(DEAL_ID);
    return isPlaceholder(dealId)
        ? new VenueIds(execution, "", "")
        : new VenueIds(execution, dealId, joined(allocation, side.all(Account.FIELD)));
  }

  private static String joined(List<String> first, List<String> second) {
    List<String> all = new ArrayList<>(first);
    all.addAll(second);
    return String.join(" ", all);
  }

  /** The regulatory ids that are UTIs of this report, each with the fields that describe it. */
  static List<FixFields> utis(FixFields report) {
    return report.split(FixDictionary.UTI).stream().filter(id -> id.isNothing(UTI_TYPE)).toList();
  }

  /** Empty unless a cancellation states the amounts as a new trade would. It need not. */
  private Optional<Legs> legs(FixFields report) {
    try {
      FixFields side = parties.ownSide(parties.sides(report)).fields();
      return Optional.of(
          new ReportAmounts(report, side, rules, session.dialect().multiplier())
              .legs(session.dialect().sideOf(), rows));
    } catch (TallystickException notStated) {
      return Optional.empty();
    }
  }

  /** A correction that was taken for a new trade would settle twice, so doubt is a refusal. */
  private static Action action(FixFields report) {
    String type = report.text(TradeReportTransType.FIELD);
    Action action =
        switch (type) {
          case "", "0" -> Action.NEW;
          case "1" -> Action.CANCEL;
          case "2" -> Action.AMEND;
          default ->
              throw invalid(TradeReportTransType.FIELD, type, "0 (new), 1 (cancel) or 2 (replace)");
        };
    boolean isChange =
        (type.isEmpty() && !report.text(TradeReportRefID.FIELD).isEmpty())
            || CHANGE_TYPES.contains(report.text(TradeReportType.FIELD))
            || CHANGE_EXEC_TYPES.contains(report.text(ExecType.FIELD));
    if (action == Action.NEW && isChange) {
      throw invalid(
          TradeReportTransType.FIELD,
          type,
          "572, 856 or 150 marks this report as a change: state 1 (cancel) or 2 (replace)");
    }
    return action;
  }
}
