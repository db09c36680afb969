package io.tallystick.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@code load-tests/campaign --operator} on the package. */
@EnabledOnOs(OS.LINUX)
@Tag("campaigns")
final class OperatorCampaignTest {
  @Test
  void aLostDiskLosesNothingAndOldFoldersSettleNoSecondHistory(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    SharedCassandra.assumeJava();
    try (Running campaign =
        Launcher.in(folder)
            .startMain(
                Campaigns.class,
                "campaign",
                "--operator",
                "--root=" + Launcher.PACKAGE.resolve("bin"),
                "--data=" + folder.resolve("campaign"),
                "--port=" + FreePorts.range(ClusterPorts.COUNT),
                "--case=lost-disk,old-folders",
                "--seed=" + Seeds.or(1),
                "--java-options=" + Launcher.JAVA_OPTIONS.replace(' ', ','))) {
      assertThat(campaign.awaitEnd().ok().out())
          .containsPattern("Checked [1-9][0-9]* acknowledged transfers in 2 histories")
          .contains("exited with 13", "No findings");
    }
  }
}
