package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A promoted node settles while Cassandra still receives the recovered history. */
@Tag("recovery")
class RecoveredBacklogTest {
  private static final long BACKLOG_BYTES_MAX = 16 << 20;

  /** Several times the limit. */
  private static final int BATCHES = 150_000;

  @Test
  void theRecoveredHistoryIsNoBacklog(@TempDir Path folder) throws Exception {
    Path archive = folder.resolve("archive");
    Path data = folder.resolve("mirror");
    SmallBatches.write(folder.resolve("lost"), archive, BATCHES);
    try (Running mirror =
        Launcher.in(folder).start("archive", "mirror", "--data", data, "--archive", archive)) {
      mirror.awaitOutput("Mirroring");
      await().atMost(DrillSite.PATIENCE).until(() -> mirror.err().contains("up to date"));
    }
    Keyspace journal = SharedCassandra.keyspace();
    Path config = journal.writeConfig(folder.resolve("node.conf"));
    TestNode.command("recover", "--data", data.toString(), "--config", config.toString(), "--apply")
        .ok();

    try (TestNode node =
        TestNode.in(data)
            .journal(journal)
            .set("journal.backlog-bytes-max", BACKLOG_BYTES_MAX)
            .embed()) {
      await()
          .atMost(DrillSite.PATIENCE)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> node.status().toString().contains("writing the recovered history"));
      node.create(
          "/v1/transfers",
          """
          {"id":"new","debit_account_id":"payer","credit_account_id":"payee","amount":"1","ledger":"EUR","code":1}
          """);
      assertThat(node.get("/metrics").body())
          .containsPattern("\ntallystick_journal_lag_batches \\d\\.0");
      node.awaitJournalled();
      TestNode.command("verify", "--data", data.toString(), "--config", config.toString()).ok();
    }
  }
}
