package io.tallystick.nostro.match;

/** Where a report comes from. The names are stored. */
public enum Source {
  STATEMENT,
  /** camt.054. */
  ISO_NOTICE,
  /** MT900 or MT910. */
  MT_NOTICE,
  /** A notice that was stored without its format. */
  NOTICE,
  /** An operator has booked a gap between statements. */
  GAP,
  /** Money that is no entry of the bank, such as the charges within an order's debit. */
  INTERNAL;

  public boolean isNotice() {
    return this == ISO_NOTICE || this == MT_NOTICE || this == NOTICE;
  }
}
