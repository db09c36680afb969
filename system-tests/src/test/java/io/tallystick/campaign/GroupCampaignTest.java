package io.tallystick.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@code load-tests/campaign --nodes 3} on the package. */
@EnabledOnOs(OS.LINUX)
@Tag("elections")
@Tag("campaigns")
final class GroupCampaignTest {
  @Test
  void nothingIsLostWhenTheLeaderIsKilled(@TempDir Path folder) {
    try (Running campaign =
        Launcher.in(folder)
            .startMain(
                Campaigns.class,
                "campaign",
                "--root=" + Launcher.PACKAGE.resolve("bin"),
                "--data=" + folder.resolve("campaign"),
                "--port=" + FreePorts.range(ClusterPorts.COUNT),
                "--nodes=3",
                "--rounds=1",
                "--seconds=1",
                "--seed=" + Seeds.or(1),
                "--clients=3",
                "--rows-per-second=600",
                "--fault=kill-leader",
                "--without-cassandra",
                "--java-options=" + Launcher.JAVA_OPTIONS.replace(' ', ','))) {
      assertThat(campaign.awaitEnd().ok().out())
          .containsPattern("acknowledged rows checked \\| [1-9]")
          .contains("| kill-leader | 1 |", "No findings");
    }
  }
}
