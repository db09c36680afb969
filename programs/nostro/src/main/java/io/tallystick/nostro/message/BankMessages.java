package io.tallystick.nostro.message;

/**
 * Receives the content of a bank's file, in order. A report is {@link #begin}, its entries, and
 * {@link #end}.
 */
public interface BankMessages {
  /** A statement or notice begins. */
  default void begin(ReportHead head) {}

  /** An entry of the current report. */
  default void entry(BankEntry entry) {}

  /** The report ends. */
  default void end(StatementBalances balances) {}

  /** A response to a payment order. */
  default void status(OrderStatus status) {}

  /** A returned payment order. */
  default void returned(OrderReturn money) {}
}
