package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.TradeRefusals;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.report.ChangeText;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import java.util.Set;
import quickfix.Message;
import quickfix.field.ExecType;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TradeReportRefID;
import quickfix.field.TradeReportRejectReason;
import quickfix.field.TradeReportTransType;
import quickfix.field.TrdRptStatus;
import quickfix.fix44.TradeCaptureReportAck;

/** Builds the acknowledgement (AR) of a trade capture report. Pure. */
final class ReportAcks {
  /** A value of TradeReportRejectReason (751). */
  private static final int INVALID_PARTY = 1;

  private static final Set<String> TRANS_TYPES = Set.of("0", "1", "2", "3", "4");

  private ReportAcks() {}

  /** The acknowledgement of a report that the desk has applied or refused. */
  static Message of(FixFields report, Action action, Capture capture) {
    if (capture instanceof Capture.Refused refused) {
      return refused(report, refused.reason());
    }
    if (action == Action.AMEND && capture instanceof Capture.Withdrawn withdrawn) {
      TradeView kept = withdrawn.kept();
      return accepted(report, isCancelled(kept) ? ExecType.TRADE_CANCEL : ExecType.RESTATED, kept);
    }
    TradeView view = capture.view();
    if (action == Action.CANCEL && view.state().isEnd() && view.state() != TradeState.CANCELLED) {
      // A resent request whose trade has ended otherwise.
      return refused(report, TradeRefusals.ended(view));
    }
    return accepted(report, execType(action, view), view);
  }

  /** A version that was replaced has the same state, but its trade may still settle. */
  private static boolean isCancelled(TradeView view) {
    return view.state() == TradeState.CANCELLED && view.change().successor().isEmpty();
  }

  private static Message accepted(FixFields report, char execType, TradeView view) {
    Message ack = ack(report, execType, TrdRptStatus.ACCEPTED);
    ack.setString(Text.FIELD, state(view));
    return ack;
  }

  private static char execType(Action action, TradeView view) {
    if (action == Action.NEW) {
      return ExecType.TRADE;
    }
    if (isCancelled(view)) {
      return ExecType.TRADE_CANCEL;
    }
    if (action == Action.CANCEL) {
      return view.change().kind() == ChangeState.Kind.CANCEL_REQUESTED
          ? ExecType.PENDING_CANCEL
          : ExecType.RESTATED;
    }
    return view.change().kind() == ChangeState.Kind.HELD
        ? ExecType.PENDING_REPLACE
        : ExecType.TRADE_CORRECT;
  }

  /** The trade's state, and any change that is pending or has replaced it. */
  static String state(TradeView view) {
    String change = ChangeText.of(view);
    return change.isEmpty() ? view.state().name() : view.state() + ": " + change;
  }

  static Message refused(FixFields report, TallystickException refusal) {
    Message ack = ack(report, ExecType.REJECTED, TrdRptStatus.REJECTED);
    ack.setInt(TradeReportRejectReason.FIELD, reason(refusal));
    ack.setString(Text.FIELD, text(refusal.code() + ": " + Failures.text(refusal)));
    return ack;
  }

  private static int reason(TallystickException refusal) {
    if (refusal.is(ProgramError.MEMBER_UNKNOWN) || refusal.is(TradeError.COUNTERPARTY_IS_PARTY)) {
      return INVALID_PARTY;
    }
    if (refusal.is(ProgramError.CURRENCY_UNKNOWN)
        || refusal.is(TradeError.CURRENCY_PAIR_MALFORMED)
        || refusal.is(TradeError.PRODUCT_UNSUPPORTED)) {
      return TradeReportRejectReason.UNKNOWN_INSTRUMENT;
    }
    if (refusal.is(TradeError.PARTY_DIFFERS)) {
      return TradeReportRejectReason.UNAUTHORIZED_TO_REPORT_TRADES;
    }
    if (refusal.is(TradeError.LEGS_UNSUPPORTED)) {
      return TradeReportRejectReason.INVALID_TRADE_TYPE;
    }
    return TradeReportRejectReason.OTHER;
  }

  /**
   * Only printable characters of ISO 8859-1: others would break the message's length or its fields.
   */
  static String text(String any) {
    return any.replaceAll("[^\\x20-\\x7E\\xA0-\\xFF]", "?");
  }

  private static Message ack(FixFields report, char execType, int status) {
    Message ack = new TradeCaptureReportAck();
    ack.setString(Symbol.FIELD, "[N/A]");
    // A validating engine would reject the acknowledgement for a value that FIX 4.4 lacks.
    if (TRANS_TYPES.contains(report.first(TradeReportTransType.FIELD))) {
      ack.setString(TradeReportTransType.FIELD, report.first(TradeReportTransType.FIELD));
    }
    for (int tag :
        new int[] {ReportReader.referenceTag(report), TradeReportRefID.FIELD, Symbol.FIELD}) {
      if (!report.first(tag).isEmpty()) {
        ack.setString(tag, report.first(tag));
      }
    }
    ack.setChar(ExecType.FIELD, execType);
    ack.setInt(TrdRptStatus.FIELD, status);
    return ack;
  }
}
