package io.tallystick.nostro.message;

import java.time.LocalDate;
import java.util.Optional;

/**
 * Booked balances of a statement or one of its pages.
 *
 * @param opening empty where another page states it, and in notices
 * @param closing likewise
 * @param isOpeningIntermediate whether it is carried over from the previous page (60M, {@code
 *     ITBD})
 * @param isClosingIntermediate whether it is carried over to the next page (62M, {@code ITBD})
 */
public record StatementBalances(
    Optional<Balance> opening,
    Optional<Balance> closing,
    boolean isOpeningIntermediate,
    boolean isClosingIntermediate) {
  public static final StatementBalances NONE =
      new StatementBalances(Optional.empty(), Optional.empty(), false, false);

  /**
   * A balance.
   *
   * @param amount minor units, negative for an overdrawn account
   * @param currency three letters
   * @param date on which it stood
   */
  public record Balance(long amount, String currency, LocalDate date) {}
}
