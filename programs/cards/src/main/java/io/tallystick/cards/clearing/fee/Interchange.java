package io.tallystick.cards.clearing.fee;

import io.tallystick.cards.scheme.table.FeeRules;
import io.tallystick.cards.scheme.table.InterchangeRow;
import io.tallystick.cards.scheme.table.Transaction;
import java.time.LocalDate;
import java.util.Optional;

/** Interchange by the rows in force on one day. Not thread-safe. */
public final class Interchange {
  /** Returned for a transaction to which no row applies. */
  public static final long NO_RULE = -1;

  private final FoundRows<Optional<InterchangeRow>> rows;

  /** The rows in force on a day. */
  public Interchange(FeeRules<InterchangeRow> rules, LocalDate day) {
    this.rows = new FoundRows<>(transaction -> rules.find(transaction, day));
  }

  /** The fee in minor units, or {@link #NO_RULE}. */
  public long fee(Transaction transaction, long amount) {
    Optional<InterchangeRow> row = rows.of(transaction);
    return row.isEmpty() ? NO_RULE : fee(row.get(), amount);
  }

  static long fee(InterchangeRow row, long amount) {
    long fee = Rounding.ofMillionths(amount, row.ppm()) + row.fixed();
    return Math.min(Math.max(fee, row.min()), row.max());
  }
}
