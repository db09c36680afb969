package io.tallystick.fx.club.day;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.trade.TradesAdmitted;
import io.tallystick.fx.trades.event.trade.TradesAdmitted.Admitted;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * Requests the admission of trades that banks have resent after a recovery. The ledger has
 * forgotten whether they first arrived in time, so two people decide. The approval itself admits
 * them.
 */
public final class LateTrades {
  private final Ledger ledger;
  private final History history;
  private final Scales scales;

  /**
   * @param trades empty if there was nothing to admit
   * @param isWaiting whether they await approval
   */
  public record Request(List<Admitted> trades, boolean isWaiting) {}

  public LateTrades(Ledger ledger, History history, Scales scales) {
    this.ledger = ledger;
    this.history = history;
    this.scales = scales;
  }

  /**
   * Requests the admission of as many matched trades as one request holds. While a request waits,
   * it returns that one, so that admissions never fill the account's limit on waiting rows.
   *
   * @param named either side of each trade; empty for all
   */
  public Request admit(Set<TradeId> named) {
    if (!ledger.holdsPayOuts()) {
      throw TradeError.ADMISSION_CLOSED.error(
          "late trades can be admitted only between a recovery and pay-out resume: have the banks capture them with new ids for a later value date");
    }
    List<Admitted> waiting = awaitingApproval();
    if (!waiting.isEmpty()) {
      return new Request(waiting, true);
    }
    history.catchUp();
    List<Admitted> trades =
        history.book().unadmitted().matched().stream()
            .filter(
                trade ->
                    named.isEmpty()
                        || trade.sides().stream().map(Trade::id).anyMatch(named::contains))
            .limit(TradesAdmitted.TRADES_OF_REQUEST_MAX)
            .map(trade -> Admitted.of(trade, scales))
            .toList();
    if (trades.isEmpty()) {
      return new Request(trades, false);
    }
    RowResult result =
        ChainResult.of(
                new ChainAttempts(ledger)
                    .request(attempt -> TradesAdmitted.request(trades, attempt)))
            .result();
    if (!result.isWaiting() && !result.isSettled()) {
      throw Refusals.error("admission of trades", result);
    }
    history.catchUp();
    return new Request(trades, result.isWaiting());
  }

  public List<Admitted> awaitingApproval() {
    return ledger.awaitingApproval().stream()
        .flatMap(row -> TradesAdmitted.signedIn(row).stream())
        .toList();
  }

  /** A close would fail these trades for good, although their banks may have been paid for them. */
  public void requireNoneOn(LocalDate valueDate) {
    if (history.book().unadmitted().sides().stream()
        .anyMatch(side -> history.book().get(side).trade().terms().valueDate().equals(valueDate))) {
      throw TradeError.ADMISSION_PENDING.field(
          "value_date",
          valueDate.toString(),
          "resent trades of this date await admission: run ./tallystick fx trade admit, or cancel them");
    }
  }
}
