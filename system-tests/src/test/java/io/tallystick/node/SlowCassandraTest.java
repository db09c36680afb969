package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeSettings;
import io.tallystick.system.TestNode;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with its history on disk does not wait for its Cassandra to start. */
@Tag("recovery")
class SlowCassandraTest {
  @TempDir Path folder;

  private TestNode start(String startWait) {
    NodeSettings settings =
        NodeSettings.of(
            ConfigFactory.parseString("tallystick.journal.start-wait = " + startWait)
                .withFallback(ConfigFactory.load("tallystick")));
    return TestNode.in(folder).cassandra(CassandraChoice.child()).embed(settings);
  }

  @Test
  void aNodeWithItsHistoryServesWhileItsChildIsStillStartingAndJournalsOnceItIsUp()
      throws Exception {
    try (TestNode node = start("30s")) {
      NodeFixture.begin(node.url());
      NodeFixture.transfers(node.url(), 1, 1);
      node.awaitJournalled();
    }
    Path childLock = folder.resolve("cassandra/run/child.lock");
    try (FileChannel channel = FileChannel.open(childLock, StandardOpenOption.WRITE);
        FileLock held = channel.lock();
        TestNode node = start("200ms")) {
      assertThat(NodeFixture.transfers(node.url(), 1, 1)).contains("\"result\":\"exists\"");
      assertThat(NodeFixture.transfers(node.url(), 2, 1)).contains("\"result\":\"created\"");
      // Batches are sealed after their response.
      await()
          .untilAsserted(
              () -> {
                String status = NodeFixture.get(node.url(), "/v1/status");
                assertThat(status)
                    .contains("cassandra unreachable", "The Cassandra child is starting");
                assertThat(number(status, "journal_lag_batches")).isPositive();
              });
      held.release();
      node.awaitJournalled();
    }
  }

  private static long number(String json, String field) {
    return Long.parseLong(json.replaceAll(".*\"" + field + "\":(\\d+).*", "$1"));
  }
}
