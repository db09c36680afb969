package io.tallystick.fx.trades.book;

import java.util.Comparator;

/** A trade in a {@link TradeBook}, with its state and match. */
final class CapturedTrade {
  static final Comparator<CapturedTrade> OLDEST_FIRST = Comparator.comparing(trade -> trade.number);

  /** Only ever replaced by an equal one. */
  Trade trade;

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

  /** Makes the two each other's match. */
  void linkWith(CapturedTrade other) {
    match = other;
    other.match = this;
    // The earlier side keeps its parts, since the index of UTIs refers to them.
    CapturedTrade later = number > other.number ? this : other;
    later.trade = later.trade.sharingWith(later.match.trade);
  }
}
