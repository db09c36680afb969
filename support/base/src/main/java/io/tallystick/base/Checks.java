package io.tallystick.base;

/**
 * Checks invariants in production. A failure means a defect or damaged data, never invalid user
 * input.
 */
public final class Checks {
  /** Code of a violated invariant: a defect of the program, or of memory. */
  public static final String BROKEN = "invariant_broken";

  private Checks() {}

  /** Fails with {@code invariant_broken} unless the condition holds. */
  public static void that(boolean condition, String invariant) {
    if (!condition) {
      throw TallystickException.of(ErrorKind.INTERNAL, BROKEN, invariant);
    }
  }

  /** Fails with both values unless they are equal. */
  public static void equal(long actual, long expected, String what) {
    if (actual != expected) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, BROKEN, what + ": expected " + expected + ", found " + actual);
    }
  }

  /** Fails unless {@code low <= value <= high}; returns the value. */
  public static long inRange(long value, long low, long high, String what) {
    if (value < low || value > high) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, BROKEN, what + ": " + value + " is outside " + low + " … " + high);
    }
    return value;
  }
}
