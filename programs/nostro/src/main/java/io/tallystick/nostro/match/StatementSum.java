package io.tallystick.nostro.match;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.message.StatementBalances;
import java.util.function.LongFunction;

/** A statement's opening balance plus its booked entries must equal its closing balance. */
public final class StatementSum {
  private StatementSum() {}

  /**
   * Refuses a statement that does not add up.
   *
   * @param statement its name, for the message
   * @param entries their sum, in minor units
   * @param amounts formats minor units
   */
  public static void check(
      String statement, StatementBalances balances, long entries, LongFunction<String> amounts) {
    if (balances.opening().isEmpty() || balances.closing().isEmpty()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "statement_incomplete",
          statement
              + " lacks its "
              + (balances.opening().isEmpty() ? "opening" : "closing")
              + " balance");
    }
    long opening = balances.opening().get().amount();
    long closing = balances.closing().get().amount();
    if (Math.addExact(opening, entries) != closing) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "statement_sum_wrong",
          statement
              + " opens with "
              + amounts.apply(opening)
              + " and its entries add up to "
              + amounts.apply(entries)
              + ", but it closes with "
              + amounts.apply(closing)
              + ": ask the bank for a correct one; none of its entries was booked");
    }
  }
}
