package io.tallystick.rehearsal;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RehearsalTest {
  /** A member has the funds for each of two held windows, but not for both. */
  private static final int TWO_HELD_WINDOWS = 984822671;

  /** With {@code -Drehearsal.seed=N}, only that one. Seeds 9 and 19 have routed cards. */
  static IntStream seeds() {
    Integer given = Integer.getInteger(Run.SEED);
    return given == null
        ? IntStream.concat(IntStream.rangeClosed(1, 25), IntStream.of(TWO_HELD_WINDOWS))
        : IntStream.of(given);
  }

  @ParameterizedTest
  @Tag("ci")
  @MethodSource("seeds")
  void everyAccountGoesBackToZero(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
