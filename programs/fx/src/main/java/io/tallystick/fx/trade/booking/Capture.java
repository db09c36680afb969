package io.tallystick.fx.trade.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeView;

/**
 * Result of one trade or message. Either the view or the refusal is null.
 *
 * @param view the current state of the trade; after an amendment, of the version that it stated
 * @param refusal why it was refused; it has no effect
 * @param isRepeat whether it had been applied before
 */
public record Capture(TradeId id, TradeView view, TallystickException refusal, boolean isRepeat) {
  static Capture refused(TradeId id, TallystickException refusal) {
    return new Capture(id, null, refusal, false);
  }

  static Capture taken(TradeView view, boolean isRepeat) {
    return new Capture(view.id(), view, null, isRepeat);
  }

  /** Whether it was applied, now or before. */
  public boolean isTaken() {
    return refusal == null;
  }
}
