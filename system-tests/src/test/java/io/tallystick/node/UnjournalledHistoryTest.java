package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeSettings;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that starts to journal when it already has a long history. */
@Tag("recovery")
class UnjournalledHistoryTest {
  /** More than the smallest limit of the backlog, by the size of the records. */
  private static final int BODIES = 12;

  private static final int ROWS = 8_190;

  @TempDir Path folder;

  private final NodeSettings settings =
      NodeFixture.settings(
          64, "journal { unit-age-max = 50ms, backlog-bytes-max = 16 MiB, start-wait = 200ms }");

  @Test
  void whatWasNeverJournalledIsTheBacklogAndHoldsBackNewLoadUntilCassandraHasIt() throws Exception {
    try (TestNode without = NodeFixture.start(folder, settings)) {
      NodeFixture.begin(without.url());
      for (int body = 0; body < BODIES; body++) {
        NodeFixture.transfers(without.url(), 1 + body * ROWS, ROWS);
      }
    }
    // The folder of a child that is waiting for another process to exit.
    Path childLock = folder.resolve("cassandra/run/child.lock");
    Files.createDirectories(childLock.getParent());
    Files.createFile(folder.resolve("cassandra/lock"));
    try (FileChannel channel =
            FileChannel.open(childLock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock held = channel.lock();
        TestNode node = TestNode.in(folder).cassandra(CassandraChoice.child()).embed(settings)) {
      await()
          .untilAsserted(
              () -> {
                String status = NodeFixture.get(node.url(), "/v1/status");
                assertThat(status)
                    .contains("the journalled height is not known yet")
                    .contains("bytes are waiting to be journalled");
                assertThat(number(status, "journal_lag_batches"))
                    .isPositive()
                    .isEqualTo(number(status, "sealed_height"));
              });
      assertThatThrownBy(() -> oneMore(node.url())).hasMessageContaining("journal_backlog_full");
      held.release();
      await()
          .atMost(Duration.ofMinutes(3))
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(oneMore(node.url())).contains("\"result\":\"created\""));
      assertThat(NodeFixture.get(node.url(), "/v1/status")).doesNotContain("not known");
    }
  }

  private static String oneMore(URI url) throws Exception {
    return NodeFixture.transfers(url, 1 + BODIES * ROWS, 1);
  }

  private static long number(String json, String field) {
    return Long.parseLong(json.replaceAll(".*\"" + field + "\":(\\d+).*", "$1"));
  }
}
