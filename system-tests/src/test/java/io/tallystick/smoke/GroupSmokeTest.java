package io.tallystick.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.system.Keyspace;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes of the built package with one journal. */
@Tag("ci")
class GroupSmokeTest {
  private static final String TRANSFER =
      """
      [{"id":"%s","debit_account_id":"a","credit_account_id":"b","amount":"5","ledger":"EUR","code":1}]""";

  @TempDir Path folder;

  private static void awaitReady(TestNode node) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(node.get("/health/ready").body()).contains("\"status\":\"ready\""));
  }

  /** A profile must tell the threads apart by the 15 characters that Linux keeps of a name. */
  private static void assertDistinct(ThreadNames threads) {
    assertThat(threads.kinds())
        .contains("akka-default", "akka-internal", "akka-cluster", "akka-selector", "http")
        .contains("ring-ingress", "ring-apply", "ring-seal", "raft-log")
        .contains("journal-writer", "journal-cql", "cassandra-io");
    assertThat(threads.names())
        .filteredOn(name -> name.matches("(tallystick|pool|Thread)-.*"))
        .as("threads with a library's default name")
        .containsExactly("tallystick-sche");
    assertThat(threads.names())
        .filteredOn(name -> name.matches("(akka|ring|raft|http)-.*"))
        .doesNotHaveDuplicates();
  }

  @Test
  void theSurvivorsOfAKilledLeaderKeepItsTransferAndSettleMore() throws Exception {
    Keyspace journal = SharedCassandra.keyspace();
    try (TestCluster group =
        TestCluster.launch(folder, 3, (number, node) -> node.journal(journal))) {
      TestNode first = group.node(group.awaitLeader());
      first.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      first.create("/v1/accounts", "{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1}");
      first.create("/v1/accounts", "{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}");
      first.create("/v1/transfers", TRANSFER.formatted("before"));
      for (int node = 1; node <= 3; node++) {
        group.awaitVote(node);
        awaitReady(group.node(node));
      }

      group.kill(group.awaitLeader());

      TestNode next = group.node(group.awaitLeader());
      next.create("/v1/transfers", TRANSFER.formatted("before"));
      next.create("/v1/transfers", TRANSFER.formatted("after"));
      for (TestNode survivor : group.nodes().values()) {
        try (LedgerClient client = survivor.ledger()) {
          assertThat(client.account("b").orElseThrow().balances().net()).isEqualTo(10);
        }
      }
      long height = next.status().path("settled_height").asLong();
      assertThat(height).isGreaterThanOrEqualTo(5);
      Awaitility.await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () ->
                  group.node(group.awaitLeader()).status().path("journalled_height").asLong()
                      >= height);
      ThreadNames.of(next.process().handle()).ifPresent(GroupSmokeTest::assertDistinct);
    }
  }
}
