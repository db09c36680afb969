package io.tallystick.base;

/**
 * Checks invariants in production. A failure means a defect or damaged data, never invalid user
 * input.
 */
public final class Checks {

  private Checks() {}

  /** Fails with {@code invariant_broken} unless the condition holds. */
  public static void that(boolean condition, String invariant) {
    if (!condition) {
      throw CommonError.INVARIANT_BROKEN.error(invariant);
    }
  }

  /** Fails with both values unless they are equal. */
  public static void equal(long actual, long expected, String what) {
    if (actual != expected) {
      throw CommonError.INVARIANT_BROKEN.error(
          what + ": expected " + expected + ", found " + actual);
    }
  }

  /** Fails unless {@code low <= value <= high}; returns the value. */
  public static long inRange(long value, long low, long high, String what) {
    if (value < low || value > high) {
      throw CommonError.INVARIANT_BROKEN.error(
          what + ": " + value + " is outside " + low + " … " + high);
    }
    return value;
  }
}
