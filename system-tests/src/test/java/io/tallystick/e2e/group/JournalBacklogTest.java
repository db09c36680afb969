package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.CassandraChoice;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three real nodes whose Cassandra is unreachable, and the journal backlog that a new leader
 * assumes.
 */
@Tag("cluster")
class JournalBacklogTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;

  @Test
  void aNewLeaderCountsTheBacklogFromWhereTheLastOneKnewTheJournal() throws Exception {
    AtomicReference<CassandraChoice> journal = new AtomicReference<>(CassandraChoice.none());
    try (TestCluster cluster =
        TestCluster.embed(folder, 3, (number, node) -> node.cassandra(journal.get()))) {
      int first = cluster.awaitLeader();
      for (String code : new String[] {"EUR", "USD", "CZK", "GBP"}) {
        cluster.node(first).create("/v1/ledgers", "{\"code\":\"%s\"}".formatted(code));
      }
      for (int node = 1; node <= 3; node++) {
        cluster.stop(node);
      }
      notePosition(cluster.data(1), 3);
      notePosition(cluster.data(2), 1);
      journal.set(CassandraChoice.external("127.0.0.1", FreePorts.next()));
      for (int node = 1; node <= 3; node++) {
        cluster.start(node);
      }
      for (int leader = 3; leader >= 1; leader--) {
        cluster.lead(leader);
        TestNode leads = cluster.node(leader);
        Awaitility.await()
            .atMost(PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(leads.get("/v1/status").body())
                        .contains("\"journalled_height\":3,")
                        .doesNotContain("\"journal_lag_batches\":0"));
      }
    }
  }

  /** Written in the form of a node that has journalled: unit, height, a hash, a checksum. */
  private static void notePosition(Path data, long height) throws Exception {
    ByteBuffer position = ByteBuffer.allocate(52).order(ByteOrder.LITTLE_ENDIAN);
    position.putLong(1).putLong(height).put(new byte[32]);
    CRC32C crc = new CRC32C();
    crc.update(position.array(), 0, position.position());
    position.putInt((int) crc.getValue());
    Files.write(data.resolve("journal-position"), position.array());
  }
}
