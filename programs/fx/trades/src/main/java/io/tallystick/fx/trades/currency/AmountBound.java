package io.tallystick.fx.trades.currency;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.tables.TableError;

/**
 * The largest amount of a trade or payment. It keeps all sums and valuations within 63 bits, so
 * that a mistyped amount cannot stop the desk.
 */
public final class AmountBound {
  /** Minor units: a trillion dollars, or 100 trillion yen. */
  public static final long AMOUNT_MAX = 100_000_000_000_000L;

  private AmountBound() {}

  /**
   * Fails with {@code amount_malformed} or {@code amount_too_large} unless it is within 1 … max.
   */
  public static void check(long amount, String field) {
    if (amount <= 0) {
      throw refused(
          TableError.AMOUNT_MALFORMED.as(ErrorKind.UNPROCESSABLE), field, amount, "above 0");
    }
    if (amount > AMOUNT_MAX) {
      throw refused(
          TableError.AMOUNT_TOO_LARGE.as(ErrorKind.UNPROCESSABLE),
          field,
          amount,
          "at most " + AMOUNT_MAX + " minor units: split it");
    }
  }

  private static TallystickException refused(
      ErrorCode code, String field, long amount, String rule) {
    return code.field(field, Long.toString(amount), rule);
  }
}
