package io.tallystick.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@code load-tests/campaign} on the package, with the node's own Cassandra. */
@EnabledOnOs(OS.LINUX)
@Tag("campaigns")
final class CrashCampaignTest {
  @Test
  void nothingIsLostWhenTheNodeOrItsCassandraIsKilled(@TempDir Path folder) {
    try (Running campaign =
        Launcher.in(folder)
            .startMain(
                Campaigns.class,
                "campaign",
                "--root=" + Launcher.PACKAGE.resolve("bin"),
                "--data=" + folder.resolve("campaign"),
                "--port=" + FreePorts.next(),
                "--rounds=2",
                "--seconds=2",
                "--seed=" + Seeds.or(1),
                "--rows-per-second=2000")) {
      assertThat(campaign.awaitEnd().ok().out())
          .containsPattern("acknowledged rows checked \\| [1-9]")
          .contains("| rounds | 2 |", "No findings");
    }
  }
}
