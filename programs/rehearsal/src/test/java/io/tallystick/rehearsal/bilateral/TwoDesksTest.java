package io.tallystick.rehearsal.bilateral;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class TwoDesksTest {
  /** A killed command, a repayment that is approved too late, and a refund that is paid short. */
  private static final int[] RARE = {706_593_275, 706_593_398, 706_593_452};

  /** With {@code -Drehearsal.seed=N}, only that one. */
  static IntStream seeds() {
    Integer given = Integer.getInteger(Run.SEED);
    return given == null
        ? IntStream.concat(IntStream.rangeClosed(1, 7), IntStream.of(RARE))
        : IntStream.of(given);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void twoDesksWindUp(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
