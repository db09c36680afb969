package io.tallystick.nostro.message;

/** Banks report a payment twice: at once in a notice, and again in the day's statement. */
public enum ReportKind {
  /** camt.053, MT940, MT950: all entries of a period, between two balances. */
  STATEMENT(1),

  /** camt.054, MT900, MT910: single entries without balances. */
  NOTICE(2);

  private final int number;

  ReportKind(int number) {
    this.number = number;
  }

  /** The number of the kind in the ledger, which never changes. */
  public int number() {
    return number;
  }

  /** The kind of a number in the ledger. */
  public static ReportKind numbered(int number) {
    return number == STATEMENT.number ? STATEMENT : NOTICE;
  }
}
