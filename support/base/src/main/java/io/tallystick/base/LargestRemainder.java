package io.tallystick.base;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Divides an amount in proportion to weights, such that the parts add up to it exactly. */
public final class LargestRemainder {
  private LargestRemainder() {}

  /**
   * Rounds each part down, then gives the remaining minor units to the parts with the largest
   * remainders. Ties go to the earlier part: 1000.01 by 50, 30 and 20 is 500.01, 300.00 and 200.00.
   *
   * @param amount minor units
   * @param weights none negative, at least one positive
   * @return a new, modifiable list in the order of the weights
   */
  public static List<Long> split(long amount, List<BigInteger> weights) {
    Checks.inRange(amount, 0, Long.MAX_VALUE, "amount to split");
    BigInteger sum = weights.stream().reduce(BigInteger.ZERO, BigInteger::add);
    Checks.that(
        sum.signum() > 0 && weights.stream().allMatch(weight -> weight.signum() >= 0),
        "no weight is negative, and one is positive");
    List<Long> parts = new ArrayList<>();
    List<BigInteger> remainders = new ArrayList<>();
    long left = amount;
    for (BigInteger weight : weights) {
      BigInteger[] part = BigInteger.valueOf(amount).multiply(weight).divideAndRemainder(sum);
      parts.add(part[0].longValueExact());
      remainders.add(part[1]);
      left -= part[0].longValueExact();
    }
    IntStream.range(0, parts.size())
        .boxed()
        .sorted(Comparator.comparing(remainders::get, Comparator.reverseOrder()))
        .limit(left)
        .forEach(part -> parts.set(part, parts.get(part) + 1));
    return parts;
  }
}
