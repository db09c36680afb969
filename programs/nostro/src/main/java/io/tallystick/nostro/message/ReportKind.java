package io.tallystick.nostro.message;

/** Banks report a payment twice: at once in a notice, and again in the day's statement. */
public enum ReportKind {
  /** camt.053, MT940, MT950: all entries of a period, between two balances. */
  STATEMENT,

  /** camt.054, MT900, MT910: single entries without balances. */
  NOTICE
}
