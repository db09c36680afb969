package io.tallystick.fx.desk.trades;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeView;

/**
 * Result of capturing one trade. Either the view or the refusal is null.
 *
 * @param view the trade's current state
 * @param refusal why it was refused; nothing was recorded
 */
public record Capture(TradeId id, TradeView view, TallystickException refusal) {
  /** Whether the trade was captured, now or before. */
  public boolean isTaken() {
    return refusal == null;
  }
}
