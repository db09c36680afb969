package io.tallystick.load.driver;

import java.util.function.LongSupplier;

/**
 * Replaces the accounts of another source's rows with a skewed selection. The two accounts of a row
 * still differ.
 *
 * @param accounts draws one of at least two accounts
 */
record DrawnRows(RowSource rows, LongSupplier accounts) implements RowSource {

  @Override
  public void beginRequest(int count) {
    rows.beginRequest(count);
  }

  @Override
  public void next(Row row) {
    rows.next(row);
    row.debitAccount = accounts.getAsLong();
    do {
      row.creditAccount = accounts.getAsLong();
    } while (row.creditAccount == row.debitAccount);
  }
}
