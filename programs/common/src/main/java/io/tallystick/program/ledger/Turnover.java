package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;

/**
 * An account's posted debits and credits only grow, each up to 2^63-1 minor units. One foreign
 * transfer can use that up, and no later transfer gives it back.
 */
public final class Turnover {
  /** Minor units: a hundred times the desk's largest payment. */
  private static final long ROOM_MIN = 10_000_000_000_000_000L;

  private Turnover() {}

  /** Minor units that can still be credited. */
  public static long creditRoom(Balances actual) {
    return Long.MAX_VALUE - actual.creditsPosted();
  }

  /** Minor units that can still be debited. */
  public static long debitRoom(Balances actual) {
    return Long.MAX_VALUE - actual.debitsPosted();
  }

  /** Whether so little room is left that ordinary transfers may be refused. */
  public static boolean isFull(Balances actual) {
    return Math.min(creditRoom(actual), debitRoom(actual)) < ROOM_MIN;
  }

  /** Whether the ledger refused a row because one of its accounts lacks the room. */
  public static boolean isExceededBy(RowResult row) {
    return row.result().startsWith("overflows_credits")
        || row.result().startsWith("overflows_debits");
  }
}
