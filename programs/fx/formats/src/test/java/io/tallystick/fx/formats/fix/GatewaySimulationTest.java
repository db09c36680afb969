package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.SeedSource;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class GatewaySimulationTest {
  @TempDir static Path shared;

  @BeforeAll
  static void writeDictionary() throws IOException {
    FixDictionary.write(shared);
  }

  @ParameterizedTest(name = "seed {0}")
  @SeedSource(few = 5, many = 60)
  void everyExecutionSettlesAtMostOnceAndEveryAcknowledgedOneIsCaptured(
      long seed, @TempDir Path folder) throws Exception {
    try (GatewaySimulation simulation =
        new GatewaySimulation(seed, folder, shared.resolve("FIX44.xml"))) {
      assertThat(simulation.run()).as("requests with an unknown outcome").isPositive();
    }
  }
}
