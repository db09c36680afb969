package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.currency.MinorUnits;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.ClearingBusinessDate;
import quickfix.field.ExecType;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LastRptRequested;
import quickfix.field.MatchStatus;
import quickfix.field.NoDates;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoSides;
import quickfix.field.OrderID;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;
import quickfix.field.PreviouslyReported;
import quickfix.field.SettlCurrAmt;
import quickfix.field.SettlCurrency;
import quickfix.field.SettlDate;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNumTradeReports;
import quickfix.field.TradeDate;
import quickfix.field.TradeReportID;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestResult;
import quickfix.field.TradeRequestStatus;
import quickfix.field.TradeRequestType;
import quickfix.field.TransactTime;
import quickfix.fix44.TradeCaptureReport;
import quickfix.fix44.TradeCaptureReportRequestAck;

/** A request for a bank's trades (AD), and its answers: one AQ, then an AE for each trade. Pure. */
final class TradeRequest {
  private final FixFields request;
  private final FixSession session;

  TradeRequest(FixFields request, FixSession session) {
    this.request = request;
    this.session = session;
  }

  /** Selects the bank's own trades by the request's criteria. Fails if they are not supported. */
  Predicate<TradeView> criteria() {
    if (!Set.of("", "0").contains(text(SubscriptionRequestType.FIELD))) {
      throw unsupported("263 has to be 0: the desk sends snapshots, not updates");
    }
    Predicate<TradeView> selected =
        switch (text(TradeRequestType.FIELD)) {
          case "0" -> view -> true;
          case "1" -> view -> view.match().isPresent();
          case "2" -> view -> view.match().isEmpty();
          default -> throw unsupported("569 has to be 0 (all), 1 (matched) or 2 (unmatched)");
        };
    if (!text(TradeReportID.FIELD).isEmpty()) {
      String reference = text(TradeReportID.FIELD);
      TradeId id = TradeId.ofReference(session.member(), reference);
      selected =
          selected.and(
              view -> view.id().equals(id) || view.trade().statedReference().equals(reference));
    }
    if (!Set.of("", "[N/A]").contains(text(Symbol.FIELD))) {
      CurrencyPair pair = CurrencyPair.parse(text(Symbol.FIELD));
      selected =
          selected.and(
              view ->
                  pair.has(view.trade().paidCurrency())
                      && pair.has(view.trade().receivedCurrency()));
    }
    if (!text(ClearingBusinessDate.FIELD).isEmpty()) {
      LocalDate valueDate = request.date(ClearingBusinessDate.FIELD);
      selected = selected.and(view -> view.trade().terms().valueDate().equals(valueDate));
    }
    List<LocalDate> dates =
        request.group(NoDates.FIELD, TradeDate.FIELD).stream()
            .map(group -> group.date(TradeDate.FIELD))
            .sorted()
            .toList();
    if (!dates.isEmpty()) {
      selected =
          selected.and(
              view ->
                  !view.trade().terms().tradeDate().isBefore(dates.get(0))
                      && !view.trade().terms().tradeDate().isAfter(dates.get(dates.size() - 1)));
    }
    Predicate<TradeView> isOwn = view -> view.trade().party().equals(session.member());
    return isOwn.and(selected);
  }

  Message accepted(int trades) {
    Message ack =
        ack(
            TradeRequestResult.SUCCESSFUL,
            trades == 0 ? TradeRequestStatus.COMPLETED : TradeRequestStatus.ACCEPTED);
    ack.setInt(TotNumTradeReports.FIELD, trades);
    return ack;
  }

  Message refused(TallystickException refusal) {
    Message ack = ack(TradeRequestResult.OTHER, TradeRequestStatus.REJECTED);
    ack.setString(Text.FIELD, ReportAcks.text(refusal.code() + ": " + Failures.text(refusal)));
    return ack;
  }

  private Message ack(int result, int status) {
    Message ack = new TradeCaptureReportRequestAck();
    ack.setString(TradeRequestID.FIELD, text(TradeRequestID.FIELD));
    ack.setString(TradeRequestType.FIELD, text(TradeRequestType.FIELD));
    ack.setString(Symbol.FIELD, text(Symbol.FIELD).isEmpty() ? "[N/A]" : text(Symbol.FIELD));
    ack.setInt(TradeRequestResult.FIELD, result);
    ack.setInt(TradeRequestStatus.FIELD, status);
    return ack;
  }

  /**
   * One trade, dealt in its base currency, so that 54 means the same on every session.
   *
   * @param number its place in the answer, from 1
   */
  Message report(TradeView view, int number, int total, Scales scales, Instant now) {
    Trade trade = view.trade();
    Terms terms = trade.terms();
    Message report = new TradeCaptureReport();
    report.setString(TradeReportID.FIELD, ReportAcks.text(trade.statedReference()));
    report.setString(TradeRequestID.FIELD, text(TradeRequestID.FIELD));
    report.setInt(TotNumTradeReports.FIELD, total);
    report.setBoolean(LastRptRequested.FIELD, number == total);
    report.setBoolean(PreviouslyReported.FIELD, true);
    report.setChar(
        ExecType.FIELD, view.state().endedUnsettled() ? ExecType.TRADE_CANCEL : ExecType.TRADE);
    report.setChar(
        MatchStatus.FIELD,
        view.match().isPresent()
            ? MatchStatus.COMPARED_MATCHED_OR_AFFIRMED
            : MatchStatus.UNCOMPARED_UNMATCHED_OR_UNAFFIRMED);
    report.setString(Symbol.FIELD, terms.pair().toString());
    report.setString(
        LastQty.FIELD, MinorUnits.format(terms.baseAmount(), scales.of(terms.pair().base())));
    report.setString(LastPx.FIELD, terms.rate().toPlainString());
    report.setString(TradeDate.FIELD, terms.tradeDate().format(DateTimeFormatter.BASIC_ISO_DATE));
    report.setString(SettlDate.FIELD, terms.valueDate().format(DateTimeFormatter.BASIC_ISO_DATE));
    report.setUtcTimeStamp(TransactTime.FIELD, LocalDateTime.ofInstant(now, ZoneOffset.UTC));
    if (!trade.references().uti().isEmpty()
        && !session.dialect().isPlain()
        && !session.link().isFix5()) {
      report.setString(FixDictionary.UTI, ReportAcks.text(trade.references().uti()));
    }
    if (session.link().isFix5()) {
      report.setString(ReportAmounts.CURRENCY, terms.pair().base());
      report.setString(SettlCurrency.FIELD, terms.pair().quote());
    }
    report.addGroup(side(view, scales));
    return report;
  }

  private Group side(TradeView view, Scales scales) {
    Trade trade = view.trade();
    CurrencyPair pair = trade.terms().pair();
    // FIX 5.0 has another order, and has the currencies outside the side.
    Group side =
        session.link().isFix5()
            ? new Group(
                NoSides.FIELD,
                ReportAmounts.SIDE,
                new int[] {
                  ReportAmounts.SIDE,
                  NoPartyIDs.FIELD,
                  SettlCurrAmt.FIELD,
                  Text.FIELD,
                  OrderID.FIELD,
                  0
                })
            : new TradeCaptureReport.NoSides();
    side.setString(ReportAmounts.SIDE, trade.side() == Side.BUY ? "1" : "2");
    side.setString(OrderID.FIELD, trade.id().id());
    side.addGroup(party(trade.party(), PartyRole.EXECUTING_FIRM));
    side.addGroup(party(trade.counterparty(), PartyRole.CONTRA_FIRM));
    if (!session.link().isFix5()) {
      side.setString(ReportAmounts.CURRENCY, pair.base());
      side.setString(SettlCurrency.FIELD, pair.quote());
    }
    side.setString(
        SettlCurrAmt.FIELD,
        MinorUnits.format(trade.terms().quoteAmount(), scales.of(pair.quote())));
    side.setString(Text.FIELD, ReportAcks.state(view));
    return side;
  }

  private static Group party(String member, int role) {
    Group party = new TradeCaptureReport.NoSides.NoPartyIDs();
    party.setString(PartyID.FIELD, member);
    party.setChar(PartyIDSource.FIELD, PartyIDSource.PROPRIETARY_CUSTOM_CODE);
    party.setInt(PartyRole.FIELD, role);
    return party;
  }

  private String text(int tag) {
    return request.first(tag);
  }

  private static TallystickException unsupported(String rule) {
    return TradeError.REQUEST_UNSUPPORTED.error(rule);
  }
}
