package io.tallystick.queue.bound;

import io.tallystick.base.Checks;

/** A sum of products in 128 bits. */
final class WideSum {
  private long high;
  private long low;

  /** Adds the product of two numbers, each 0 or more. */
  void addProduct(long one, long other) {
    long product = one * other;
    long sum = low + product;
    long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
    high += Math.multiplyHigh(one, other) + carry;
    low = sum;
    Checks.that(high >= 0, "a bound stays within 128 bits");
  }

  /** The sum, capped at a limit. */
  long atMost(long limit) {
    return high != 0 || Long.compareUnsigned(low, limit) > 0 ? limit : low;
  }
}
