package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.batch.BatchLimits;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.NodeFixture;
import io.tallystick.storage.folder.RaftLogSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class NodeOrderingTest {
  /** Otherwise bodies would be refused with {@code ordering_busy} under load instead of waiting. */
  @Test
  void theOrderTakesAllThatTheBatcherMayPropose() {
    NodeSettings settings =
        NodeFixture.settings(
            64,
            "ingress { proposals-in-flight-max = 64, proposed-bytes-max = 256 MiB }\n"
                + "log.cache-bytes = 256 MiB");
    long proposed = (long) settings.ingress().proposalsInFlightMax() * BatchLimits.ENTRY_BYTES_MAX;
    assertThat(RaftLogSettings.single(settings).inFlightBytesMax())
        .isGreaterThanOrEqualTo(proposed);
  }
}
