package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes, some of which require more free disk space than there is and refuse bodies. */
@Tag("cluster")
class FullLeaderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;

  private Path full;

  @BeforeEach
  void settings() throws Exception {
    full = folder.resolve("full.conf");
    Files.writeString(full, "tallystick.store.free-bytes-min = 1024 GiB");
  }

  private TestCluster cluster(int withRoom) throws Exception {
    return TestCluster.embed(
        folder,
        3,
        (number, node) -> {
          if (number != withRoom) {
            node.config(full);
          }
        });
  }

  private static int leading(TestCluster cluster) throws Exception {
    for (int node : cluster.nodes().keySet()) {
      if (cluster.node(node).get("/v1/status").body().contains("\"role\":\"leader\"")) {
        return node;
      }
    }
    return 0;
  }

  @Test
  void theOneWithRoomGetsTheLeadAndEveryNodeTakesBodies() throws Exception {
    try (TestCluster cluster = cluster(3)) {
      Awaitility.await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(cluster.leader()).isEqualTo(3));
      for (int node : cluster.nodes().keySet()) {
        cluster.node(node).create("/v1/ledgers", "{\"code\":\"EUR\"}");
      }
    }
  }

  @Test
  void whereNobodyHasRoomTheLeadStaysAndBodiesAreRefused() throws Exception {
    try (TestCluster cluster = cluster(0)) {
      // A stall can cause an election, so the four seconds begin again with each new leader.
      AtomicInteger leader = new AtomicInteger();
      Awaitility.await()
          .during(Duration.ofSeconds(4))
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> leading(cluster), node -> leader.getAndSet(node) == node && node != 0);
      String refused = cluster.node(leader.get()).post("/v1/ledgers", "{\"code\":\"EUR\"}").body();
      assertThat(refused).contains("disk_nearly_full");
    }
  }
}
