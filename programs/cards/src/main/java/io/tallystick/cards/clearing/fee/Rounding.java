package io.tallystick.cards.clearing.fee;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** Millionths of amounts, rounded half to even. */
final class Rounding {
  private static final long MILLION = 1_000_000;

  private Rounding() {}

  /**
   * Millionths of an amount.
   *
   * @param amount minor units, 0 to 10^12 - 1
   * @param ppm 0 to 10^6, so that the product fits a long
   */
  static long ofMillionths(long amount, long ppm) {
    long product = amount * ppm;
    long whole = product / MILLION;
    long twiceRest = product % MILLION * 2;
    boolean up = twiceRest > MILLION || (twiceRest == MILLION && whole % 2 != 0);
    return up ? whole + 1 : whole;
  }

  /** A sum of millionths of minor units, of any size, as minor units. */
  static long ofMillionths(BigInteger millionths) {
    return new BigDecimal(millionths, 6).setScale(0, RoundingMode.HALF_EVEN).longValueExact();
  }
}
