package io.tallystick.nostro.message;

import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Receives the content of a bank's file, in order. A report is {@link #begin}, its entries, and
 * {@link #end}.
 */
public interface BankMessages {
  /** A statement or notice begins. */
  default void begin(ReportHead head) {}

  /** The time zone of the bank's days, for the report that has begun. */
  default ZoneId zone() {
    return ZoneOffset.UTC;
  }

  /** An entry of the current report. */
  default void entry(BankEntry entry) {}

  /** The report ends. */
  default void end(StatementBalances balances) {}

  /** A response to a payment order. */
  default void status(OrderStatus status) {}

  /** A returned payment order. */
  default void returned(OrderReturn money) {}

  /** An answer to the recall of a payment order. */
  default void resolved(RecallAnswer answer) {}
}
