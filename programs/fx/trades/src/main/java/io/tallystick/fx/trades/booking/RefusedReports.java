package io.tallystick.fx.trades.booking;

import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.ReportedLeg;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.trade.ReportRefusal;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.fx.trades.load.DeskRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The tasks of refused reports. Each method returns once the ledger has its result. */
public final class RefusedReports {
  /** A bank with this many open tasks gets another only for a trade that none of them holds. */
  private static final int OF_BANK_MAX = 1_000;

  private final History history;
  private final Chains chains;
  private final DeskRules rules;

  public RefusedReports(History history, DeskRules rules) {
    this.rules = rules;
    this.history = history;
    this.chains = new Chains(history);
  }

  /** Oldest first. */
  public List<RefusedReport> open() {
    return List.copyOf(history.refusedReports().values());
  }

  /** The open trades that a refused change names: by a venue's ExecID, or by any reference. */
  public List<TradeView> namedBy(RefusedReport report) {
    TradeBook book = history.book();
    if (!report.leg().isDropCopy()) {
      return report.named().isEmpty() || report.leg().bank().isEmpty()
          ? List.of()
          : standing(TradeId.ofReference(report.leg().bank(), report.named()))
              .filter(view -> !view.state().isEnd())
              .stream()
              .toList();
    }
    Set<String> venue = venueOf(report);
    return book.executions().withExecId(report.leg().bank(), report.named()).stream()
        .map(book::get)
        .filter(view -> view.trade().origin().report().orElseThrow().isFrom(venue))
        .map(view -> standing(book, view))
        .filter(view -> !view.state().isEnd())
        .distinct()
        .toList();
  }

  private Set<String> venueOf(RefusedReport report) {
    return rules.namesOfVenue(report.leg().bank(), report.leg().venue());
  }

  /** Venues use an ExecID again on later days, so a person needs the date to tell fills apart. */
  public static String dated(TradeView fill) {
    return fill.trade().label() + " of " + fill.trade().terms().tradeDate();
  }

  private Optional<TradeView> standing(TradeId reference) {
    TradeBook book = history.book();
    return book.find(
            book.amendments().reference(reference).map(TradeReference::trade).orElse(reference))
        // A replacement may be waiting, or have been withdrawn.
        .map(named -> named.replaces().flatMap(book::find).orElse(named))
        .map(version -> standing(book, book.get(version.id())));
  }

  private static TradeView standing(TradeBook book, TradeView version) {
    return version
        .change()
        .successor()
        .filter(next -> book.state(next).isPresent())
        .map(next -> standing(book, book.get(next)))
        .orElse(version);
  }

  /** Fails with {@code refusal_not_found} unless its task is open. */
  public RefusedReport get(String id) {
    return Optional.ofNullable(history.refusedReports().get(id))
        .orElseThrow(
            () ->
                TradeError.REFUSAL_NOT_FOUND.error(
                    "there is no open refusal " + id + ": fx refusal list shows them"));
  }

  public boolean isAnyOpen() {
    return !history.refusedReports().isEmpty();
  }

  /** Has no effect for a report whose task is open or has ended. */
  public void raise(List<RefusedReport> reports) {
    write(reports.stream().distinct().map(ReportRefusal.Raised::new).toList());
  }

  /** The open refusals of amendments and cancellations, by the side that they name. */
  public Map<TradeId, List<RefusedReport>> byTrade() {
    Map<TradeId, List<RefusedReport>> named = new HashMap<>();
    for (RefusedReport report : history.refusedReports().values()) {
      if (!report.named().isEmpty()) {
        namedBy(report)
            .forEach(
                side -> named.computeIfAbsent(side.id(), any -> new ArrayList<>()).add(report));
      }
    }
    return named;
  }

  /** Raises the task of a row or message that a bank's own desk has refused. */
  public void raiseWithinLimit(RefusedReport report) {
    long open =
        history.refusedReports().values().stream()
            .filter(one -> one.leg().bank().equals(report.leg().bank()))
            .count();
    if (open < OF_BANK_MAX
        || namedBy(report).stream().anyMatch(side -> !byTrade().containsKey(side.id()))) {
      raise(List.of(report));
    }
  }

  /**
   * Ends the tasks that a new message makes up for: one with the same reference and action, or the
   * sender's later change of the same trade.
   */
  public void endSupersededBy(TradeMessage message, Capture capture) {
    if (!isAnyOpen() || !capture.isTaken() || capture.isRepeat()) {
      return;
    }
    boolean isChange = message.action() == Action.AMEND || message.action() == Action.CANCEL;
    Optional<TradeView> changed = isChange ? standing(capture.view().id()) : Optional.empty();
    Predicate<RefusedReport> isResent =
        one ->
            one.leg().action() == message.action()
                && one.leg().execId().equals(message.reference());
    Predicate<RefusedReport> isOfSameTrade =
        one ->
            changed.isPresent()
                && !one.named().isEmpty()
                && changed.equals(standing(TradeId.ofReference(message.bank(), one.named())));
    write(
        history.refusedReports().values().stream()
            .filter(one -> !one.leg().isDropCopy() && one.leg().bank().equals(message.bank()))
            .filter(isResent.or(isOfSameTrade))
            .map(one -> new ReportRefusal.Ended(one.id(), /* isCaptured= */ true))
            .toList());
  }

  /** Ends the tasks of what the desk has now taken. */
  public void endRestatedBy(List<ReportedLeg> taken) {
    write(
        history.refusedReports().values().stream()
            .filter(
                report ->
                    taken.stream()
                        .anyMatch(
                            leg ->
                                report.leg().isRestatedBy(leg)
                                    && venueOf(report).contains(leg.venue())))
            .map(report -> new ReportRefusal.Ended(report.id(), /* isCaptured= */ true))
            .toList());
  }

  /** Ends all of these tasks, or none if one of them is not open. */
  public void dismiss(List<String> ids) {

    write(
        ids.stream()
            .distinct()
            .map(id -> new ReportRefusal.Ended(get(id).id(), /* isCaptured= */ false))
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
