package io.tallystick.rehearsal.bilateral;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class TwoDesksTest {
  /** With {@code -Drehearsal.seed=N}, only that one. */
  static IntStream seeds() {
    Integer given = Integer.getInteger(Run.SEED);
    return given == null ? IntStream.rangeClosed(1, 7) : IntStream.of(given);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void twoDesksWindUp(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
