package io.tallystick.fx.trade.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeView;
import java.util.Set;

/**
 * Result of one trade or message. Either the view or the refusal is null.
 *
 * @param view the current state of the trade; after an amendment, of the version that it stated
 * @param refusal why it was refused; it has no effect
 * @param isRepeat whether it had been applied before
 */
public record Capture(TradeId id, TradeView view, TallystickException refusal, boolean isRepeat) {
  /** Kinds of errors that concern the message. Others concern the connection to the ledger. */
  private static final Set<ErrorKind> REFUSALS =
      Set.of(ErrorKind.INVALID, ErrorKind.NOT_FOUND, ErrorKind.CONFLICT, ErrorKind.UNPROCESSABLE);

  /** Returns an error that concerns the message, and throws any other. */
  static TallystickException asRefusal(TallystickException error) {
    if (!REFUSALS.contains(error.kind())) {
      throw error;
    }
    return error;
  }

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
