package io.tallystick.e2e.files;

import static io.tallystick.system.CzechBank.DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.system.CzechBank;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A year of real bank data, imported through a real server and journalled in a real Cassandra. */
@Tag("programs")
class CzechBankYearTest {
  @TempDir Path folder;

  private Keyspace journal;
  private String config;

  @Test
  void theYearImportsWithEveryBalanceAndEveryMonthlyNetPositionExact() throws Exception {
    CzechBank.assumeData();
    Path data = folder.resolve("data");
    journal = SharedCassandra.keyspace();
    config = journal.writeConfig(folder.resolve("journal.conf")).toString();
    try (TestNode node = TestNode.in(data).journal(journal).embed()) {
      importTheYear(node, 28_205, 0);
      balancesAreExact(node);
      assertThat(node.client("transfer", "net", "--csv").out().lines().toList())
          .isEqualTo(lines("expected-interbank-net.csv"));
      importTheYear(node, 0, 28_205);
      balancesAreExact(node);
      node.awaitJournalled();
      verifies(TestNode.command("verify", "--data", data.toString(), "--config", config));
    }
    rebuildFromCassandraGivesTheSameBalances(data);
  }

  private static void importTheYear(TestNode node, int created, int thereBefore) {
    Ran ran =
        node.client(
            "import",
            "--json",
            "--accounts-file",
            DATA.resolve("accounts.csv").toString(),
            "--transfers-file",
            DATA.resolve("transfers.csv").toString());
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    assertThat(ran.out().replaceAll("\\s", ""))
        .contains(
            "\"transfers\":{\"rows\":28205,\"created\":" + created + ",\"exists\":" + thereBefore);
  }

  private void balancesAreExact(TestNode node) throws IOException {
    Path out = folder.resolve("exported-accounts.csv");
    Ran ran = node.client("export", "--accounts-file", out.toString());
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    CzechBank.assertBalancesAreExact(Files.readAllLines(out));
  }

  private static long number(String json, String field) {
    return Long.parseLong(json.replaceAll(".*\"" + field + "\":(\\d+).*", "$1"));
  }

  private static void verifies(Ran verify) {
    assertThat(verify.exitCode()).as(verify.out() + verify.err()).isZero();
    assertThat(verify.out()).contains("Intact").contains("debits = credits");
  }

  private void rebuildFromCassandraGivesTheSameBalances(Path data) throws Exception {
    Path rebuilt = folder.resolve("rebuilt");
    Files.createDirectories(rebuilt);

    leaveMembersOfAGroupThatWasNotFounded(rebuilt.resolve("replica"));
    Ran ran =
        TestNode.command(
            "rebuild", "--from-cassandra", "--data", rebuilt.toString(), "--config", config);
    assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
    try (TestNode node = TestNode.in(rebuilt).journal(journal).embed()) {
      balancesAreExact(node);
      assertThat(node.get("/v1/status").body()).contains("\"epoch\":1000");
      importTheYear(node, 0, 28_205);
    }
    anOldFolderMayNotGoOnBesideTheRebuiltOne(data);
    emptyNodesGetTheRestoredHistoryFromTheRebuiltOne(rebuilt);
  }

  /** Simulates a start on empty folders that finds a history in Cassandra. */
  private static void leaveMembersOfAGroupThatWasNotFounded(Path replica) {
    List<ReplicaId> three = List.of(new ReplicaId(1, 5), new ReplicaId(2, 5), new ReplicaId(3, 5));
    String members = HexFormat.of().formatHex(Membership.ofVoters(three).encode());
    ChecksummedFile.write(
        FileAccess.standard(), replica, ("1\n5\n" + members).getBytes(StandardCharsets.UTF_8));
  }

  /** A complete cluster is restored: the rebuilt history is in no node's log. */
  private void emptyNodesGetTheRestoredHistoryFromTheRebuiltOne(Path rebuilt) throws Exception {
    Path nodes = folder.resolve("nodes");
    Files.createDirectories(nodes);
    Files.move(rebuilt, nodes.resolve("node-1"));
    try (TestCluster cluster = TestCluster.embed(nodes, 3)) {
      for (int node = 2; node <= 3; node++) {
        TestNode joined = cluster.node(node);
        Awaitility.await()
            .atMost(java.time.Duration.ofSeconds(60))
            .ignoreExceptions()
            .untilAsserted(
                () ->
                    assertThat(joined.get("/metrics").body())
                        .contains("tallystick_raft_voter 1.0"));
        balancesAreExact(joined);
        Awaitility.await()
            .untilAsserted(
                () ->
                    assertThat(number(joined.get("/v1/status").body(), "sealed_height"))
                        .isEqualTo(
                            number(cluster.node(1).get("/v1/status").body(), "sealed_height")));
      }
      importTheYear(cluster.node(2), 0, 28_205);
    }
  }

  private void anOldFolderMayNotGoOnBesideTheRebuiltOne(Path old) {

    assertThatThrownBy(() -> TestNode.in(old).journal(journal).embed().close())
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> {
              assertThat(refused.code()).isEqualTo("history_newer_epoch");
              assertThat(refused).hasMessageContaining("continued in a later epoch");
            });
  }

  private static List<String> lines(String file) throws IOException {
    return Files.readAllLines(DATA.resolve(file));
  }
}
