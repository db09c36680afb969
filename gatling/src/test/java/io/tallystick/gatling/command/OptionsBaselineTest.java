package io.tallystick.gatling.command;

import io.tallystick.base.compatibility.CommandSurface;
import io.tallystick.base.compatibility.Surface;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Not among the system tests, whose libraries conflict with Gatling's. */
class OptionsBaselineTest {
  @Test
  void theOptionsAreCompatibleWithTheLastRelease() throws IOException {
    CommandSurface.add(new Surface(), "tallystick gatling", new GatlingCommand())
        .checkAgainst(Path.of("src/test/baselines/commands.txt"));
  }
}
