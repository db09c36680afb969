package io.tallystick.base;

import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The seeds and sizes of random tests. By default they are few and fixed, so that a build always
 * gives the same result. With {@code -Dtests.seed=N}, which {@code .ci/release} draws afresh, the
 * tests run at full size on the seeds from N on.
 */
public final class Seeds {
  private Seeds() {}

  /** The seed of this run, if one was given. */
  static Optional<Integer> given() {
    return Optional.ofNullable(System.getProperty("tests.seed")).map(Integer::parseInt);
  }

  /** The seed for a test that requires only one. */
  public static int or(int fixed) {
    return given().orElse(fixed);
  }

  /** A number of seeds, steps or rows. */
  public static int size(int small, int full) {
    return given().isPresent() ? full : small;
  }

  /** {@code few} seeds from {@code first} on, or {@code many} from the given seed on. */
  public static int[] from(int first, int few, int many) {
    return IntStream.range(or(first), or(first) + size(few, many)).toArray();
  }
}
