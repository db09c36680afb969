package io.tallystick.protocol;

/**
 * How a group shows that it may have forgotten answered transfers, and that an operator has dealt
 * with that. Until then programs pay nothing out, since a bank may have executed an order that the
 * ledger no longer has.
 *
 * <p>Every recovery begins the next epoch that is a multiple of {@value #EPOCH_STEP}; only earlier
 * releases began others. The operator confirms by declaring a ledger that is named after the
 * restore's epoch. Members can neither begin an epoch nor declare a ledger, and every replica knows
 * both.
 */
public final class Restores {
  private static final long EPOCH_STEP = 1_000;
  private static final long FIRST_LEDGER_NUMBER = 2_000_000_000;

  private Restores() {}

  /** The epoch of a history that is restored from one in this epoch. */
  public static long nextEpoch(long epoch) {
    return lastRestore(epoch) + EPOCH_STEP;
  }

  /** The epoch that the last restore began; 0 if there was none. */
  public static long lastRestore(long epoch) {
    return epoch - epoch % EPOCH_STEP;
  }

  /** Code of the ledger that confirms the last restore, such as {@code RESTORE-1000}. */
  public static String ledgerCode(long epoch) {
    return "RESTORE-" + lastRestore(epoch);
  }

  /** Number of that ledger. */
  public static int ledgerNumber(long epoch) {
    return Math.toIntExact(FIRST_LEDGER_NUMBER + lastRestore(epoch));
  }

  /** Whether the programs book a pay-out or a payment order with this transfer code. */
  public static boolean isPayOut(int code) {
    return code == 723 || code == 821 || code == 868 || code == 915;
  }

  /**
   * Whether a recovery lists a discarded transfer with this code for the programs: a pay-out, an
   * order, its placing, or the record of one that an earlier recovery discarded.
   */
  public static boolean isListedForPrograms(int code) {
    return isPayOut(code) || code == 902 || code == 928;
  }

  /** Whether card clearing blocks or unblocks a card with this transfer code. */
  public static boolean isCardState(int code) {
    return code == 651;
  }
}
