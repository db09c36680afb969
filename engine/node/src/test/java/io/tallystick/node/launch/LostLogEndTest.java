package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that is elected although its log lacks batches that it has sealed. */
class LostLogEndTest {
  @TempDir Path folder;

  /** Otherwise it would lead, send heartbeats and refuse every body for ever. */
  @Test
  void itStopsAndSaysWhyThoughNobodyWaitsForItToLead() {
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    try {
      try (ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, order -> order)) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        join(replica.pipelines().intake().submit(ReplicaUnderTest.ledger(978, "EUR"), deadline));
      }
      DataFolders.remove(new NodeFolder(folder).log());
      try (ReplicaUnderTest replica =
          new ReplicaUnderTest(
              system, folder, NodeSettings.defaults(), order -> order, where -> where)) {
        Throwable why = join(replica.pipelines().failed().handle((never, problem) -> problem));
        assertThat(WireErrors.known(why).code()).isEqualTo("log_ends_early");
      }
    } finally {
      NodeSystem.stop(system);
    }
  }
}
