package io.tallystick.rehearsal.bilateral;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class TwoDesksTest {
  /**
   * With {@code -Drehearsal.seed=N}, only that one. All but the first have found a fault, but any
   * change of a party or the desk changes what a seed plays.
   */
  static IntStream seeds() {
    Integer given = Integer.getInteger(Run.SEED);
    return given == null
        ? IntStream.of(1, 15, 27, 43, 58, 657366314, 925453159)
        : IntStream.of(given);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void twoDesksWindUp(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
