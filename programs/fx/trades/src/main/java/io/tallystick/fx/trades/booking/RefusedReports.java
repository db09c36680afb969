package io.tallystick.fx.trades.booking;

import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.ReportedLeg;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.trade.ReportRefusal;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Refusals;
import java.util.List;

/** The tasks of refused drop copies. Each method returns once the ledger has its result. */
public final class RefusedReports {
  private final History history;
  private final Chains chains;

  public RefusedReports(History history) {
    this.history = history;
    this.chains = new Chains(history);
  }

  /** Oldest first. */
  public List<RefusedReport> open() {
    return List.copyOf(history.refusedReports().values());
  }

  /** The venue's open trades that have the ExecID which a refused correction or bust names. */
  public List<TradeView> namedBy(RefusedReport report) {
    TradeBook book = history.book();
    return book.executions().withExecId(report.leg().bank(), report.named()).stream()
        .map(book::get)
        .filter(
            view ->
                view.trade().origin().report().orElseThrow().venue().equals(report.leg().venue()))
        .map(view -> standing(book, view))
        .filter(view -> !view.state().isEnd())
        .distinct()
        .toList();
  }

  /** Venues use an ExecID again on later days, so a person needs the date to tell fills apart. */
  public static String dated(TradeView fill) {
    return fill.trade().label() + " of " + fill.trade().terms().tradeDate();
  }

  private static TradeView standing(TradeBook book, TradeView version) {
    return version
        .change()
        .successor()
        .filter(next -> book.state(next).isPresent())
        .map(next -> standing(book, book.get(next)))
        .orElse(version);
  }

  public boolean isAnyOpen() {
    return !history.refusedReports().isEmpty();
  }

  /** Has no effect for a report whose task is open or has ended. */
  public void raise(List<RefusedReport> reports) {
    write(reports.stream().distinct().map(ReportRefusal.Raised::new).toList());
  }

  /** Ends the tasks of what the desk has now taken. */
  public void endRestatedBy(List<ReportedLeg> taken) {
    write(
        history.refusedReports().values().stream()
            .filter(report -> taken.stream().anyMatch(report.leg()::isRestatedBy))
            .map(report -> new ReportRefusal.Ended(report.id(), /* isCaptured= */ true))
            .toList());
  }

  /** Ends all of these tasks, or none if one of them is not open. */
  public void dismiss(List<String> ids) {
    for (String id : ids) {
      if (!history.refusedReports().containsKey(id)) {
        throw TradeError.REFUSAL_NOT_FOUND.error(
            "there is no open refusal " + id + ": fx refusal list shows them");
      }
    }
    write(
        ids.stream()
            .distinct()
            .map(id -> new ReportRefusal.Ended(id, /* isCaptured= */ false))
            .toList());
  }

  private void write(List<? extends ReportRefusal> events) {
    boolean wasBurnt = !events.isEmpty();
    while (wasBurnt) {
      wasBurnt = false;
      for (Chains.Answer answer :
          chains.submit(
              events.stream().map(event -> List.of(chains.rows().refusal(event))).toList())) {
        RowResult result = answer.result();
        if (!result.isSettled() && !result.isTakenOtherwise() && !answer.wasBurnt()) {
          throw Refusals.error("task of a refused report", result);
        }
        wasBurnt |= answer.wasBurnt();
      }
    }
  }
}
