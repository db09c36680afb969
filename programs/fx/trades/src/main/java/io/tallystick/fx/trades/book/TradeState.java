package io.tallystick.fx.trades.book;

/** States of a trade. */
public enum TradeState {
  /** Captured by one party and alleged to the other. */
  ALLEGED,
  /** Both sides have captured it. */
  MATCHED,
  /** Both legs have settled. */
  SETTLED,
  /** Cancelled before settlement. */
  CANCELLED,
  /** Not settled by the close of its value date. */
  FAILED,
  /** Not matched in time. */
  EXPIRED;

  /** Whether the state is final. */
  public boolean isEnd() {
    return this != ALLEGED && this != MATCHED;
  }

  /** Whether the trade ended without settling. */
  public boolean endedUnsettled() {
    return isEnd() && this != SETTLED;
  }
}
