package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.error.CardError;

/** States of a currency in a window. */
public enum WindowState {
  /** Nets are known. */
  NETTED(1),
  /** Debtors pay in. */
  FUNDING(2),
  /** A member is short, so no member is paid yet. */
  HELD(3),
  /** All members have paid and were paid. */
  SETTLED(4),
  /** Nothing moved: the nets are carried into the next window. */
  CARRIED(5);

  private final int number;

  WindowState(int number) {
    this.number = number;
  }

  /** The number in {@code user_data_32}. */
  public int number() {
    return number;
  }

  /** Whether no further state follows. */
  public boolean isLast() {
    return this == SETTLED || this == CARRIED;
  }

  static WindowState of(int number) {
    for (WindowState state : values()) {
      if (state.number == number) {
        return state;
      }
    }
    throw CardError.WINDOW_STATE_UNKNOWN.error("no state has the number " + number);
  }
}
