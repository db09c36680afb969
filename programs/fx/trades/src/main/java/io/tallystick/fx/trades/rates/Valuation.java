package io.tallystick.fx.trades.rates;

import io.tallystick.fx.trades.error.DeskError;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Values balances of one currency in US cents, with a haircut against the member. A balance of B
 * minor units, at a rate n/10^e, a haircut of h ppm and a scale s, is worth floor(B × n × 10^2 ×
 * (10^6 − h) / (10^(e+s) × 10^6)), a short one −ceil(|B| × n × 10^2 × (10^6 + h) / (10^(e+s) ×
 * 10^6)).
 */
public final class Valuation {

  /** The denominator of haircuts. */
  public static final int PPM = 1_000_000;

  private static final int CENTS_SCALE = 2;

  private final Fraction whenLong;
  private final Fraction whenShort;

  /**
   * @param usdRate dollars for one unit of the currency
   * @param haircutPpm millionths deducted from long balances and added to short ones
   * @param scale decimal places of the currency's ledger
   */
  public Valuation(BigDecimal usdRate, int haircutPpm, int scale) {
    BigDecimal centsOfMinorUnit = usdRate.movePointRight(CENTS_SCALE - scale);
    this.whenLong = Fraction.of(centsOfMinorUnit, PPM - haircutPpm);
    this.whenShort = Fraction.of(centsOfMinorUnit, PPM + haircutPpm);
  }

  /** The balance in cents, rounded down. */
  public long cents(long balance) {
    return balance >= 0 ? whenLong.floorTimes(balance) : whenShort.floorTimes(balance);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Valuation that
        && whenLong.equals(that.whenLong)
        && whenShort.equals(that.whenShort);
  }

  @Override
  public int hashCode() {
    return whenLong.hashCode();
  }

  /** A reduced fraction. Usual rates then have small terms that fit into longs. */
  private record Fraction(BigInteger numerator, BigInteger denominator, long small) {
    static Fraction of(BigDecimal factor, int ppm) {
      BigDecimal product = factor.multiply(BigDecimal.valueOf(ppm)).stripTrailingZeros();
      BigInteger above = product.unscaledValue();
      BigInteger below = BigInteger.valueOf(PPM);
      if (product.scale() >= 0) {
        below = below.multiply(BigInteger.TEN.pow(product.scale()));
      } else {
        above = above.multiply(BigInteger.TEN.pow(-product.scale()));
      }
      BigInteger common = above.gcd(below);
      above = above.divide(common);
      below = below.divide(common);
      boolean fits = above.bitLength() < Long.SIZE && below.bitLength() < Long.SIZE;
      return new Fraction(above, below, fits ? above.longValueExact() : 0);
    }

    long floorTimes(long balance) {
      if (small != 0) {
        long low = balance * small;
        if (Math.multiplyHigh(balance, small) == low >> (Long.SIZE - 1)) {
          return Math.floorDiv(low, denominator.longValue());
        }
      }
      return exact(balance);
    }

    private long exact(long balance) {
      BigInteger[] parts =
          BigInteger.valueOf(balance).multiply(numerator).divideAndRemainder(denominator);
      BigInteger floor = parts[1].signum() < 0 ? parts[0].subtract(BigInteger.ONE) : parts[0];
      if (floor.bitLength() >= Long.SIZE) {
        throw DeskError.VALUE_OUT_OF_RANGE.error("a balance is worth more than 2^63-1 cents");
      }
      return floor.longValueExact();
    }
  }
}
