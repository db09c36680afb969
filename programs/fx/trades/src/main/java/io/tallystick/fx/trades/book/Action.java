package io.tallystick.fx.trades.book;

import java.util.Locale;

/** The action that a bank's message requests. */
public enum Action {
  /** Captures a trade. */
  NEW,
  /** Replaces a trade by one with other terms. */
  AMEND,
  CANCEL,
  /** Restates a trade that was captured before; never captures one. */
  DUPLICATE;

  /** The name in files and notes. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
