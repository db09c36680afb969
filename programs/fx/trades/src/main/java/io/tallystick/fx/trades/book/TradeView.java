package io.tallystick.fx.trades.book;

import java.util.List;
import java.util.Optional;

/**
 * A trade with its state and match.
 *
 * @param match the other side's trade
 * @param ambiguous trades of the other side among which none could be chosen ({@code
 *     ambiguous_match}); empty otherwise
 * @param receives minor units that the party receives in settlement: what its match pays
 * @param awaitsAdmission see {@link UnadmittedTrades}
 */
public record TradeView(
    Trade trade,
    TradeState state,
    Optional<TradeId> match,
    List<TradeId> ambiguous,
    ChangeState change,
    long receives,
    boolean awaitsAdmission) {

  /** Whether the party receives another amount than it stated, within the tolerance. */
  public boolean isAdjusted() {
    return receives != trade.receivedAmount();
  }

  /** Its bank's cancellation. The reference follows from the trade, so a repeat is recognised. */
  public TradeMessage cancellation() {
    String reference = "cancel-" + TradeId.hash(id() + " " + change.requests(), 9);
    return TradeMessage.cancellation(trade.party(), reference, trade.reference());
  }

  public TradeId id() {
    return trade.id();
  }
}
