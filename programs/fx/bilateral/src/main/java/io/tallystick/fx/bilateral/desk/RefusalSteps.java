package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.event.trade.ReportRefusal;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Relates refused rows and messages to our trades, and has two people end their tasks. Valid until
 * the book changes.
 */
public final class RefusalSteps {
  private static final int WARNINGS_MAX = 10;

  private final BilateralDesk desk;
  private final RefusedReports reports;
  private final Map<TradeId, List<RefusedReport>> byTrade;

  /** Those that name no confirmed trade, by their sender. */
  private final Map<String, List<RefusedReport>> unplaced;

  RefusalSteps(BilateralDesk desk) {
    this.desk = desk;
    this.reports = desk.refusedReports();
    this.byTrade = reports.byTrade();
    this.unplaced =
        reports.open().stream()
            .filter(one -> reports.namedBy(one).stream().allMatch(side -> side.match().isEmpty()))
            .collect(Collectors.groupingBy(one -> one.leg().bank()));
  }

  /** The refused amendments and cancellations of either side of our trade. */
  List<RefusedReport> holding(TradeView ours) {
    return Stream.concat(Stream.of(ours.id()), ours.match().stream())
        .flatMap(side -> byTrade.getOrDefault(side, List.of()).stream())
        .toList();
  }

  /** A sentence for each refusal that may concern our trade, for those who affirm it. */
  public List<String> warnings(TradeView ours) {
    Trade trade = ours.trade();
    List<RefusedReport> all = new ArrayList<>(holding(ours));
    from(trade.party()).stream()
        .filter(one -> one.leg().execId().equals(trade.reference()))
        .forEach(all::add);
    all.addAll(from(trade.counterparty()));
    all.addAll(from(""));
    Stream<String> rest =
        all.size() > WARNINGS_MAX
            ? Stream.of("fx refusal list shows further refusals.")
            : Stream.empty();
    return Stream.concat(
            all.stream()
                .distinct()
                .limit(WARNINGS_MAX)
                .map(one -> "Warning: " + describe(one) + '.'),
            rest)
        .toList();
  }

  private List<RefusedReport> from(String bank) {
    return unplaced.getOrDefault(bank, List.of());
  }

  /** The refusal, its reason and the trades that it holds, without a full stop. */
  public String describe(RefusedReport report) {
    return "the desk has refused the %s%s (%s)%s"
        .formatted(
            report.subject(),
            report.terms().isEmpty() ? "" : ", " + report.terms(),
            report.reason(),
            reports.namedBy(report).stream()
                .map(side -> ". It holds the unbooked orders of " + side.trade().label())
                .collect(Collectors.joining()));
  }

  /**
   * Ends tasks. That lifts a hold or hides a warning, so it needs a second person, except for drop
   * copies that name no open trade.
   */
  public PaymentOutcome dismiss(List<String> ids) {
    Map<String, RefusedReport> open = desk.history().refusedReports();
    List<String> left =
        ids.stream()
            .distinct()
            .filter(
                id ->
                    open.containsKey(id)
                        || desk.ledger().find(ReportRefusal.Raised.id(id, 0)).isEmpty())
            .toList();
    List<RefusedReport> named = left.stream().map(reports::get).toList();
    if (named.stream().allMatch(one -> one.leg().isDropCopy() && reports.namedBy(one).isEmpty())) {
      reports.dismiss(left);
      return left.isEmpty() ? PaymentOutcome.DONE_BEFORE : PaymentOutcome.DONE;
    }
    Evidence evidence =
        new Evidence(named.stream().map(one -> one.id() + ": " + describe(one) + '.').toList());
    Summary summary = Summary.of("Dismiss %d refused messages", named.size(), Stream.empty());
    return desk.decisions()
        .request("dismissal", summary, evidence, key -> ending(named, key + left));
  }

  static List<Posting> ending(List<RefusedReport> refusals, String key) {
    return refusals.stream()
        .map(
            one ->
                Posting.of(
                        new Ids().of("bilateral/dismissed/" + key + '/' + one.id()),
                        Code.REPORT_REFUSED,
                        Accounts.none())
                    .with(new ReportRefusal.Ended(one.id(), /* isCaptured= */ false).note()))
        .toList();
  }
}
