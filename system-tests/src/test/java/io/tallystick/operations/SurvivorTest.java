package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.node.NodeExit;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.storage.folder.EpochNames;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two of three disks are lost, and the remedy of docs/operate/recovery.md is applied to the third.
 */
@Tag("recovery")
class SurvivorTest {
  private static final List<String> DERIVED =
      List.of("segments", "index", "columns", "checkpoints");

  @TempDir Path folder;

  /** On node 2 or 3, with both other nodes given up. */
  private static String[] rebuildArguments(TestCluster group, int node, String... options) {
    String usual =
        "rebuild --from-survivor --data %s --node %d --peers %s --new-epoch --give-up 1,%d";
    return Stream.concat(
            Stream.of(
                usual
                    .formatted(group.data(node), node, group.peers(), node == 3 ? 2 : 3)
                    .split(" ")),
            Stream.of(options))
        .toArray(String[]::new);
  }

  private static Ran rebuild(TestCluster group, int node, String... options) {
    return TestNode.command(rebuildArguments(group, node, options));
  }

  private static void copy(Path from, Path to) throws IOException {
    FileTree.remove(to);
    Files.createDirectories(to.getParent());
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)));
      }
    }
  }

  private static void awaitTransfer(TestNode node, String id) {
    Awaitility.await()
        .atMost(Payments.PATIENCE)
        .until(() -> node.get("/v1/transfers/" + id).statusCode() == 200);
  }

  @Test
  void withoutCassandraTheLogSuppliesWhatTheSegmentsLackAndOldFoldersStayOut() throws Exception {
    Path keys = folder.resolve("keys");
    TestNode.command("log", "key", "create", keys.toString(), "--origin", "example.com/main").ok();
    try (TestCluster group =
        TestCluster.embed(folder, 3, (number, node) -> node.config(keys.resolve("log.conf")))) {
      String lostCursor = loseTwoNodes(group);
      Path survivor = group.data(3);

      // As after a crash in the middle of the command.
      Files.move(survivor.resolve("log"), survivor.resolve("log.epoch-1"));
      assertThatThrownBy(() -> group.start(3)).hasMessageContaining("was interrupted");
      Ran rebuilt =
          Launcher.in(folder)
              .run(
                  (Object[])
                      rebuildArguments(
                          group,
                          3,
                          "--without-cassandra",
                          "--config",
                          keys.resolve("log.conf").toString()))
              .ok();

      assertThat(rebuilt.out())
          .contains("from the log of data", "is lost", "example.com/main has ended");
      TestNode node = group.start(3);
      Payments.pay(node, 16, 17);
      assertThat(node.post("/v1/transfers", SignedBanks.transfer("t-10", "a", "b")).body())
          .contains("\"exists\"");
      assertThat(node.get("/log/keys").body())
          .startsWith(EpochNames.origin("example.com/main", 1000));
      assertThat(node.client("export", "--after", lostCursor).exits(1).text())
          .contains("a restore or rebuild has discarded");

      oldFoldersStayOut(group);
      assertThat(Payments.settled(group.node(1)))
          .containsExactlyElementsOf(
              Stream.concat(Payments.ids(1, 10).stream(), Payments.ids(16, 17).stream()).toList());
      TestNode.command("verify", "--data", survivor.toString(), "--without-cassandra").ok();
    }
  }

  /**
   * Node 3 has t-1 to t-5 in its segments and up to t-10 in its log; returns the cursor of t-15.
   */
  private String loseTwoNodes(TestCluster group) throws Exception {
    Payments.awaitReady(group);
    Payments.openAccounts(group.node(1));
    Payments.pay(group.node(1), 1, 5);
    group.stop(3);
    for (String part : DERIVED) {
      copy(group.data(3).resolve(part), folder.resolve("earlier").resolve(part));
    }
    Payments.pay(group.node(1), 6, 10);
    awaitTransfer(group.start(3), "t-10");
    group.stop(3);
    for (String part : DERIVED) {
      copy(folder.resolve("earlier").resolve(part), group.data(3).resolve(part));
    }
    Payments.pay(group.node(1), 11, 15);
    List<String> cursors =
        Payments.field("cursor", group.node(1).client("export", "--after", "start").ok().out());
    group.stop(1);
    group.stop(2);
    return cursors.get(14);
  }

  private void oldFoldersStayOut(TestCluster group) throws Exception {
    // A start is refused at once, or within seconds if the first answer of node 3 comes late.
    for (int old = 1; old <= 2; old++) {
      try {
        assertThat(group.start(old).awaitStop()).isEqualTo(NodeExit.OTHER_HISTORY);
        group.stop(old);
      } catch (TallystickException refused) {
        assertThat(refused.code()).isEqualTo("history_newer_epoch");
      }
    }
    group.stop(3);
    assertThatThrownBy(() -> group.start(1))
        .as("also without the new epoch in reach")
        .hasMessageContaining("later epoch");
    assertThat(rebuild(group, 2, "--without-cassandra").exits(1).text()).contains("later epoch");

    group.start(3);
    for (int emptied = 1; emptied <= 2; emptied++) {
      FileTree.remove(group.data(emptied));
      group.start(emptied);
    }
    Payments.awaitReady(group);
  }

  @Test
  void theJournalSuppliesWhatTheSurvivorNeverReceived() throws Exception {
    Keyspace journal = SharedCassandra.keyspace();
    String config = journal.writeConfig(folder.resolve("node.conf")).toString();
    try (TestCluster group =
        TestCluster.embed(folder, 3, (number, node) -> node.journal(journal))) {
      Payments.awaitReady(group);
      Payments.openAccounts(group.node(1));
      group
          .node(1)
          .create(
              "/v1/accounts",
              "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}");
      Awaitility.await()
          .atMost(Payments.PATIENCE)
          .until(
              () ->
                  group
                          .node(1)
                          .post(
                              "/v1/accounts/vault/policy", "{\"version\":0,\"transfer_max\":\"4\"}")
                          .statusCode()
                      < 500);
      Payments.pay(group.node(1), 1, 5);
      awaitTransfer(group.node(3), "t-5");
      group.stop(3);
      Payments.pay(group.node(1), 6, 10);
      awaitJournalled(group);
      group.stop(1);
      group.stop(2);

      assertThat(rebuild(group, 3, "--config", config).ok().out())
          .contains("from cassandra", "The journal in Cassandra continues");

      assertThatThrownBy(() -> group.start(1))
          .as("Cassandra knows the new epoch")
          .hasMessageContaining("later epoch");
      TestNode node = group.start(3);
      Payments.pay(node, 11, 11);
      assertThat(Payments.settled(node)).isEqualTo(Payments.ids(1, 11));
      Awaitility.await()
          .atMost(Payments.PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(
                          node.post("/v1/transfers", SignedBanks.transfer("v", "vault", "a"))
                              .body())
                      .contains("policy_refused", "transfer_max"));
      awaitJournalled(group);
      TestNode.command("verify", "--data", group.data(3).toString(), "--config", config).ok();
    }
  }

  private static void awaitJournalled(TestCluster group) throws Exception {
    long settled = group.node(group.awaitLeader()).status().path("settled_height").asLong();
    Awaitility.await()
        .atMost(Payments.PATIENCE)
        .until(
            () ->
                group.node(group.awaitLeader()).status().path("journalled_height").asLong()
                    >= settled);
  }
}
