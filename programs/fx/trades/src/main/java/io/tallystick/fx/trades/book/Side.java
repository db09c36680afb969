package io.tallystick.fx.trades.book;

/** Whether a party buys or sells the base currency. */
public enum Side {
  BUY,
  SELL;

  /** The counterparty's side of the same trade. */
  public Side mirrored() {
    return this == BUY ? SELL : BUY;
  }
}
