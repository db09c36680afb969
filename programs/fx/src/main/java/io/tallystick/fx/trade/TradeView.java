package io.tallystick.fx.trade;

import java.util.List;
import java.util.Optional;

/**
 * A trade with its state and match.
 *
 * @param match the other side's trade
 * @param ambiguous trades of the other side among which none could be chosen ({@code
 *     ambiguous_match}); empty otherwise
 */
public record TradeView(
    Trade trade,
    TradeState state,
    Optional<TradeId> match,
    List<TradeId> ambiguous,
    ChangeState change) {
  /** Code of a trade that several trades of the other side match equally. */
  public static final String AMBIGUOUS_MATCH = "ambiguous_match";

  public TradeId id() {
    return trade.id();
  }
}
