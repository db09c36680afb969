package io.tallystick.fx.trade;

import java.util.Comparator;

/** A trade in a {@link TradeBook}, with its state and match. */
final class CapturedTrade {
  static final Comparator<CapturedTrade> OLDEST_FIRST = Comparator.comparing(trade -> trade.number);

  final Trade trade;

  /** Order of capture. */
  final int number;

  TradeState state = TradeState.ALLEGED;

  /** Null if unmatched. */
  CapturedTrade match;

  ChangeState change = ChangeState.NONE;

  CapturedTrade(Trade trade, int number) {
    this.trade = trade;
    this.number = number;
  }
}
