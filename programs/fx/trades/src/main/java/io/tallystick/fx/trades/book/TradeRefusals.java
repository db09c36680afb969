package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.error.TradeError;

/** Refusals that follow from the trades that the desk already has. */
public final class TradeRefusals {
  private TradeRefusals() {}

  /** An id that belongs to another trade or message. */
  public static TallystickException idConflict(TradeId id) {
    return TradeError.TRADE_ID_CONFLICT.field(
        "trade_id", id.toString(), "another trade has this id: use a new one");
  }

  /** A UTI that belongs to another trade. */
  public static TallystickException utiUsed(Trade trade, TradeId holder) {
    return TradeError.UTI_USED.field(
        "uti",
        trade.references().uti(),
        "it belongs to " + holder + ": to replace a trade that has not settled, cancel it first");
  }

  /** A change that comes after the end of its trade. */
  public static TallystickException ended(TradeView view) {
    return TradeError.TRADE_ENDED.field(
        "replaces",
        view.trade().label(),
        "%s is %s, which is final: %s"
            .formatted(
                view.trade().label(),
                view.state(),
                view.state() == TradeState.SETTLED
                    ? "agree an offsetting trade"
                    : "capture a new trade if one is needed"));
  }

  /** A trade that another desk changed at the same time. */
  public static TallystickException changed(TradeId id) {
    return TradeError.TRADE_CHANGED.field(
        "trade_id",
        id.toString(),
        "another desk changed it at the same time: check it, then retry");
  }

  /** A message that may be a copy or may be meant as new. */
  static TallystickException repeatAmbiguous(String field, String value, String rule) {
    return TradeError.REPEAT_AMBIGUOUS.field(field, value, rule);
  }

  public static TallystickException notFound(String field, String value, String rule) {
    return DeskError.TRADE_NOT_FOUND.field(field, value, rule);
  }
}
