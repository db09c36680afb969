package io.tallystick.rehearsal;

import io.tallystick.base.SeedSource;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;

class RehearsalTest {
  @ParameterizedTest
  @SeedSource(few = 3, many = 2_000)
  void everyAccountGoesBackToZero(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
