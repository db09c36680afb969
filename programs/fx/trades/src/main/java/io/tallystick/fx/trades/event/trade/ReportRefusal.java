package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.ReportedLeg;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Locale;

/** The task of a refused report begins or ends. The first word of the note says which. */
public sealed interface ReportRefusal extends Event {

  static ReportRefusal of(TransferRow row) {
    return parse(row.note());
  }

  /** Reads a {@link #note}, which snapshots also contain. */
  static ReportRefusal parse(String note) {
    String[] parts = note.split("\\|", -1);
    if (!parts[0].equals("refused")) {
      return new Ended(parts[1], parts[0].equals("captured"));
    }
    ReportedLeg leg =
        new ReportedLeg(
            parts[2],
            parts[3],
            Action.valueOf(parts[4].toUpperCase(Locale.ROOT)),
            parts[5],
            parts[6],
            parts[7],
            parts[8],
            parts[9],
            parts[10]);
    return new Raised(new RefusedReport(parts[1], leg, parts[11], parts[12], parts[13]));
  }

  /** Refusals burn attempts, from 0. */
  Posting posting(int attempt);

  @Override
  default int code() {
    return Code.REPORT_REFUSED;
  }

  /** A report has one task, however often it is sent. */
  record Raised(RefusedReport report) implements ReportRefusal {
    public static Id id(String refusal, int attempt) {
      return new Ids().attempt("refused/" + refusal, attempt);
    }

    @Override
    public Posting posting(int attempt) {
      return Posting.of(id(report.id(), attempt), code(), Accounts.none()).with(note());
    }

    @Override
    public String note() {
      ReportedLeg leg = report.leg();
      return String.join(
          "|",
          "refused",
          report.id(),
          leg.bank(),
          leg.venue(),
          leg.action().text(),
          leg.execId(),
          leg.secondaryExecId(),
          leg.pair(),
          leg.quantity(),
          leg.rate(),
          leg.valueDate(),
          report.named(),
          report.details(),
          report.reason());
    }

    @Override
    public String text() {
      return "Refusal "
          + report.id()
          + " of the "
          + report.subject()
          + ": "
          + report.reason()
          + '.';
    }
  }

  /**
   * @param isCaptured false if an operator has dismissed the task
   */
  record Ended(String id, boolean isCaptured) implements ReportRefusal {
    @Override
    public Posting posting(int attempt) {
      return Posting.of(new Ids().attempt("refusal-ended/" + id, attempt), code(), Accounts.none())
          .with(note());
    }

    @Override
    public String note() {
      return (isCaptured ? "captured|" : "dismissed|") + id;
    }

    @Override
    public String text() {
      return "Refusal "
          + id
          + (isCaptured ? " has ended: the desk took its report later." : " was dismissed.");
    }
  }
}
