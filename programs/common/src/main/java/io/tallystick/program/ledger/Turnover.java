package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.protocol.TransferResult;
import java.util.Set;

/**
 * An account's posted debits and credits only grow, each up to 2^63-1 minor units. One foreign
 * transfer can use that up, and no later transfer gives it back.
 */
public final class Turnover {
  /** Minor units: a hundred times the desk's largest payment. */
  private static final long ROOM_MIN = 10_000_000_000_000_000L;

  private static final Set<TransferResult> DEBITS_FULL =
      Set.of(
          TransferResult.OVERFLOWS_DEBITS,
          TransferResult.OVERFLOWS_DEBITS_PENDING,
          TransferResult.OVERFLOWS_DEBITS_POSTED);

  private static final Set<TransferResult> CREDITS_FULL =
      Set.of(
          TransferResult.OVERFLOWS_CREDITS,
          TransferResult.OVERFLOWS_CREDITS_PENDING,
          TransferResult.OVERFLOWS_CREDITS_POSTED);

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
    return isCreditAccountFull(row) || row.isAnyOf(DEBITS_FULL);
  }

  /** The same for the row's credit account. */
  public static boolean isCreditAccountFull(RowResult row) {
    return row.isAnyOf(CREDITS_FULL);
  }
}
