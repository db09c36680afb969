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
  INTERNAL,
  /** camt.052. */
  ISO_INTRADAY,
  /** MT942. */
  MT_INTRADAY;

  /** Whether it is booked ahead of its statement. */
  public boolean isNotice() {
    return isAdvice() || isIntraday();
  }

  /** Whether it is a notice of single entries, which a bank may send before it books them. */
  boolean isAdvice() {
    return this == ISO_NOTICE || this == MT_NOTICE || this == NOTICE;
  }

  public boolean isIntraday() {
    return this == ISO_INTRADAY || this == MT_INTRADAY;
  }
}
