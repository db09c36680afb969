package io.tallystick.gatling.command;

import io.tallystick.base.compatibility.CommandSurface;
import io.tallystick.base.compatibility.Surface;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Not among the system tests, whose libraries conflict with Gatling's. */
class OptionsBaselineTest {
  @Test
  void theOptionsAreCompatibleWithTheLastRelease() throws IOException {
    CommandSurface.add(new Surface(), "tallystick gatling", new GatlingCommand(), Map.of())
        .checkAgainst(Path.of("src/test/baselines/commands.txt"));
  }
}
