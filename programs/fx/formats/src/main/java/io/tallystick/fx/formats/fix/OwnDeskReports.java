package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.PartyID;
import quickfix.field.SettlDate;
import quickfix.field.TradeDate;
import quickfix.field.TradeReportRefID;
import quickfix.field.TradeReportTransType;

/** What only a bank's own desk reads of a report. */
final class OwnDeskReports {
  /** RootPartyID, of FIX 5.0. */
  private static final int ROOT_PARTY = 1117;

  private OwnDeskReports() {}

  /** A report that has CLS as a party settles there. A club refuses it. */
  static SettlementSystem system(FixFields report, DeskRules rules) {
    boolean isCls =
        rules.intake().recordsSettledElsewhere()
            && report.listed(tag -> tag == PartyID.FIELD || tag == ROOT_PARTY).stream()
                .anyMatch(ReportReader.FIELDS::isSettledElsewhere);
    return isCls ? SettlementSystem.CLS : SettlementSystem.HERE;
  }

  /** The fields without those that mark the trade as one of CLS. */
  static List<FieldTable.Field> unmarked(
      List<FieldTable.Field> fields, FixFields report, DeskRules rules) {
    return system(report, rules).isElsewhere()
        ? fields.stream().filter(field -> !ReportReader.FIELDS.isSettledElsewhere(field)).toList()
        : fields;
  }

  /** Of a trade capture report. */
  static MessageHeading heading(FixFields report, FixSession session) {
    String replaces = report.first(TradeReportRefID.FIELD);
    Action action =
        replaces.isEmpty()
            ? Action.NEW
            : report.first(TradeReportTransType.FIELD).equals("1") ? Action.CANCEL : Action.AMEND;
    String content =
        Stream.of(TradeDate.FIELD, SettlDate.FIELD, LastQty.FIELD, LastPx.FIELD)
            .map(report::first)
            .collect(Collectors.joining(" "));
    return new MessageHeading(
        session.member(),
        action,
        report.first(ReportReader.referenceTag(report)),
        replaces,
        session.venue() + ' ' + content);
  }
}
