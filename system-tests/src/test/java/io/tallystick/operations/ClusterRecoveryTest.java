package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.node.NodeExit;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.RunningNode;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator's commands, right and wrong, on three nodes that each have an archive and t-1 to t-5.
 */
@Tag("recovery")
class ClusterRecoveryTest {
  @TempDir Path folder;

  private final Map<Integer, Path> archives = new ConcurrentHashMap<>();
  private Optional<Keyspace> journal = Optional.empty();
  private TestCluster group;

  private void begin() throws Exception {
    List.of(1, 2, 3).forEach(node -> archives.put(node, folder.resolve("archive-" + node)));
    group =
        TestCluster.embed(
            folder,
            3,
            (number, node) -> {
              node.set("archive.folder", archives.get(number)).set("archive.interval", "200ms");
              journal.ifPresent(node::journal);
            });
    Payments.awaitReady(group);
    Payments.openAccounts(group.node(1));
    pay(1, 5);
  }

  @AfterEach
  void stop() {
    if (group != null) {
      group.close();
    }
  }

  /** Returns once every running node has the payments. */
  private void pay(int first, int last) throws Exception {
    Payments.pay(group.node(group.awaitLeader()), first, last);
    for (TestNode node : group.nodes().values()) {
      await()
          .atMost(Payments.PATIENCE)
          .until(() -> node.get("/v1/transfers/t-" + last).statusCode() == 200);
    }
  }

  private static Ran command(String line, Object... values) {
    return TestNode.command(line.formatted(values).strip().split(" +"));
  }

  private String cassandra() {
    return journal
        .map(keyspace -> "--config " + keyspace.writeConfig(folder.resolve("node.conf")))
        .orElse("--without-cassandra");
  }

  private Ran recover(int node, Object peers, String more) {
    return command(
        "recover --node %d --peers %s --data %s --archive %s %s %s",
        node, peers, group.data(node), archives.get(node), cassandra(), more);
  }

  private Ran recover(int node, String more) {
    return recover(node, group.peers(), more);
  }

  private void lose(int... nodes) throws IOException {
    for (int node : nodes) {
      FileTree.remove(group.data(node));
    }
  }

  private void assertAllHave(int last) {
    Payments.awaitReady(group);
    assertThat(group.nodes()).hasSize(3);
    group
        .nodes()
        .values()
        .forEach(node -> assertThat(Payments.settled(node)).isEqualTo(Payments.ids(1, last)));
  }

  @Test
  void noCommandOnANodeThatCannotReachItsPeersEndsThem() throws Exception {
    journal = Optional.of(SharedCassandra.keyspace());
    begin();
    group.stop(3);
    lose(3);
    pay(6, 10);
    // A new cluster settles for some seconds before it begins to write its journal.
    group.node(group.awaitLeader()).awaitJournalled();
    // The first host is malformed, so it fails to resolve without a query.
    String cutOff =
        "1=[1::2::3]:1,2=127.0.0.1:%d,3=%s"
            .formatted(FreePorts.next(), group.peers().addresses().get(3));

    assertThat(recover(3, cutOff, "--apply").exits(1).out())
        .contains(
            "node 1 at [1::2::3]:1: silent: the name does not resolve",
            "silent: connection refused",
            "No majority",
            "Nothing was changed");
    assertThat(group.data(3)).doesNotExist();
    assertThat(recover(3, cutOff, "--new-epoch --give-up 1,2 --apply").exits(1).out())
        .contains("A running node writes the journal");
    assertThat(
            command("restore --archive %s --data %s", archives.get(3), group.data(3))
                .exits(1)
                .out())
        .contains("Give --node and --peers");
    assertThat(
            command(
                    "restore --archive %s --data %s --node 3 --peers %s --new-epoch --give-up 1,2",
                    archives.get(3), group.data(3), group.peers())
                .exits(1)
                .out())
        .contains("Node 1 is running", "Node 2 is running");

    assertThat(
            command(
                    "recover --node 1 --peers %s --data %s --without-cassandra --apply",
                    group.peers(), group.data(3))
                .exits(1)
                .err())
        .contains("Node 1 seems to be running on another folder");

    JsonNode repaired = recover(3, "--apply --json").ok().json();

    assertThat(repaired.path("peers").findValuesAsText("state"))
        .containsExactlyInAnyOrder("leads epoch 1", "runs in epoch 1");
    group.start(3);
    assertAllHave(10);
  }

  @Test
  void aStoppedClusterKeepsItsEpochUntilTheLossIsNamedAndOldFoldersThenStayOut() throws Exception {
    journal = Optional.of(SharedCassandra.keyspace());
    begin();
    group.node(group.awaitLeader()).awaitJournalled();
    group.stopAll();
    lose(1);
    String rebuild = "rebuild --from-cassandra --data " + group.data(1) + " " + cassandra();
    String peers = " --node 1 --peers " + group.peers();
    assertThat(command(rebuild).exits(1).out()).contains("Give --node and --peers");
    assertThat(command(rebuild + peers + " --new-epoch --give-up 2").exits(1).out())
        .contains("--give-up 2,3", "connection refused");

    command(rebuild + peers + " --new-epoch --give-up 2,3").ok();

    assertThatThrownBy(() -> group.start(2)).hasMessageContaining("Cassandra contains");
    journal = Optional.empty();
    assertThatThrownBy(() -> group.start(2))
        .as("after a reboot, with Cassandra out of reach")
        .hasMessageContaining("is fenced");
  }

  @Test
  void aNewEpochTakesAllSourcesFencesOldFoldersAndReportsMissingVoters() throws Exception {
    begin();
    group.stop(1);
    pay(6, 10);
    group.stopAll();
    lose(3);
    String second = " --other-data " + group.data(2);
    Map<Path, Integer> before = NodeFixture.contents(folder);
    assertThat(recover(1, "--apply" + second).exits(1).out()).contains("No majority");
    assertThat(recover(1, "--apply --new-epoch" + second).exits(1).out()).contains("--give-up 3.");
    assertThat(
            command(
                    "recover --node 1 --peers %s --data %s --without-cassandra --apply --new-epoch --give-up 3",
                    group.peers(), group.data(2))
                .err())
        .contains("belongs to node 2, but --node is 1");
    assertThat(NodeFixture.contents(folder)).isEqualTo(before);

    assertThat(recover(1, "--apply --new-epoch --give-up 3" + second).ok().out())
        .contains(group.data(2) + " is fenced", "The archive continues");

    assertThatThrownBy(() -> group.start(2)).hasMessageContaining("is fenced");
    assertThat(recover(3, "--new-epoch --give-up 1" + second).exits(1).out())
        .contains(
            "heights 1 to",
            "from " + group.data(2),
            "a later epoch has begun, but no source has it");
    TestNode first = group.start(1);
    group.awaitLeader();
    assertThat(first.get("/metrics").body())
        .contains("tallystick_raft_voters 1.0", "tallystick_raft_voters_expected 3.0");
    assertThat(first.client("pay-out", "resume").ok().err()).contains("ONLY 1 OF 3 NODES VOTE");
    assertThat(recover(2, "--apply").ok().out()).contains("Its files move to", "nothing is lost");
    List.of(2, 3).forEach(group::start);
    assertAllHave(10);
    assertThat(first.client("pay-out", "resume").ok().err()).isEmpty();
    assertArchivesFollow(11);
  }

  private void assertArchivesFollow(int next) throws Exception {
    pay(next, next);
    long height = group.node(1).status().path("settled_height").asLong();
    for (TestNode node : group.nodes().values()) {
      await()
          .atMost(Payments.PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(node.status().at("/archive/height").asLong())
                      .isGreaterThanOrEqualTo(height));
    }
  }

  @Test
  void everyNodesArchiveIsASourceAndOneThatWasLeftOutIsReplaced() throws Exception {
    begin();
    group.stop(1);
    pay(6, 10);
    group.stopAll();
    lose(1, 2, 3);
    String epoch = "--new-epoch --give-up 2,3 --json";
    JsonNode plan =
        recover(1, epoch + " --archive " + archives.get(2) + " --archive " + archives.get(3))
            .ok()
            .json();
    assertThat(plan.at("/kept/parts").findValuesAsText("source"))
        .startsWith("archive", archives.get(2).toString());
    assertThat(plan.path("changes").toString()).contains("The archive continues");

    recover(1, epoch + " --apply").ok();

    group.start(1);
    group.awaitLeader();
    for (int node : List.of(2, 3)) {
      Path next = archives.get(node).resolve("epoch-1000");
      assertThat(recover(node, "--apply").ok().out())
          .contains(
              "the cluster lacks its later batches", "tallystick.archive.folder = \"" + next + '"');
      archives.put(node, next);
      group.start(node);
    }
    assertAllHave(5);
    assertArchivesFollow(6);
  }

  @Test
  void ofThreeRecoveriesTheRunningOneContinuesAndNoFolderIsGivenUp() throws Exception {
    begin();
    group.stopAll();
    lose(1, 2, 3);
    Map.of(1, "2,3", 2, "1,3", 3, "1,2")
        .forEach((node, others) -> recover(node, "--apply --new-epoch --give-up " + others).ok());
    group.start(3);
    pay(6, 6);

    for (int node : List.of(1, 2)) {
      assertThatThrownBy(() -> group.start(node))
          .hasMessageContaining("is in epoch 1000 of recovery")
          .hasMessageContaining("two recoveries");
      assertThat(group.data(node).resolve("superseded")).doesNotExist();
      assertThat(recover(node, "--apply").exits(1).out()).contains("does not set it aside");
      Files.move(group.data(node), folder.resolve("kept-" + node));
      group.start(node);
    }

    assertAllHave(6);
  }

  @Test
  void allNodesKeepTheirOptionsIfTheyHaveACopyOfTheEpochsFolder() throws Exception {
    Keyspace former = SharedCassandra.keyspace();
    journal = Optional.of(former);
    begin();
    group.node(group.awaitLeader()).awaitJournalled();
    group.stopAll();
    lose(2, 3);
    recover(1, "--apply --new-epoch --give-up 2,3 --until 4").ok();

    Payments.pay(group.start(1), 2, 2);
    group.node(1).awaitJournalled();
    for (int node : List.of(2, 3)) {
      FileTree.remove(archives.get(node));
      NodeFixture.copyTree(
          group.data(1).resolve("epoch-1000"),
          Files.createDirectories(group.data(node)).resolve("epoch-1000"));
      group.start(node);
    }

    assertAllHave(2);
    group.stopAll();
    command("verify --data %s %s", group.data(2), cassandra()).ok();
    command("verify --archive %s/epoch-1000", archives.get(1)).ok();
    assertThat(recover(1, "").out())
        .contains(former.name() + "_e1000")
        .doesNotContain("cassandra-1000");
  }

  @Test
  void aNodeWithTheFormerKeyspacesIsRefusedAndARecoveredOneFetchesNothingFromAnEndedEpoch()
      throws Exception {
    Keyspace former = SharedCassandra.keyspace();
    journal = Optional.of(former);
    begin();
    group.node(group.awaitLeader()).awaitJournalled();
    group.stopAll();
    lose(2, 3);
    recover(1, "--apply --new-epoch --give-up 2,3 --until 4").ok();
    List.of(1, 2, 3).forEach(node -> archives.put(node, archives.get(node).resolve("epoch-1000")));
    Keyspace moved = new Keyspace(former.contactPoint(), former.name() + "_e1000");
    journal = Optional.of(moved);
    Payments.pay(group.start(1), 2, 2);
    group.node(1).awaitJournalled();

    journal = Optional.of(former);
    assertThatThrownBy(() -> group.start(2))
        .hasMessageContaining("is in keyspace " + moved.name())
        .hasMessageContaining("group.conf");

    // Nodes that have fetched their history have logs that begin late, so they offer it to others.
    journal = Optional.empty();
    List.of(2, 3).forEach(group::start);
    assertAllHave(2);
    group.stop(1);
    String cutOff =
        "1=%s,2=127.0.0.1:%d,3=127.0.0.1:%d"
            .formatted(group.peers().addresses().get(1), FreePorts.next(), FreePorts.next());
    recover(1, cutOff, "--apply --new-epoch --give-up 2,3").ok();
    pay(3, 3);

    TestNode recovered = group.start(1);

    for (int node : List.of(2, 3)) {
      assertThat(group.node(node).awaitStop()).isEqualTo(NodeExit.OTHER_HISTORY);
    }
    // Embedded nodes still listen, as a process does for the seconds that its stop takes.
    for (int node : List.of(2, 3)) {
      assertThat(group.node(node).post("/v1/transfers", SignedBanks.transfer("t-9", "a", "b")))
          .satisfies(refused -> assertThat(refused.statusCode()).as(refused.body()).isEqualTo(503));
    }
    Payments.pay(recovered, 4, 4);
    assertThat(Payments.settled(recovered)).containsExactly("t-1", "t-2", "t-4");
  }

  @Test
  void anEmptyNodeBesideOneOldFolderWaits() throws Exception {
    begin();
    group.stopAll();
    lose(3);
    recover(1, "--apply --new-epoch --give-up 2,3").ok();
    group.start(2);
    NodeOptions empty =
        TestNode.in(group.data(3))
            .place(new NodeOptions.Place(3, NodeRole.LEDGER, group.peers(), false, null))
            .options();

    assertThatThrownBy(
            () -> {
              try (RunningNode started =
                  new EmbeddedLauncher()
                      .start(
                          empty,
                          step -> {
                            if (step.contains("node 2 is in epoch 1")) {
                              throw new IllegalStateException(step);
                            }
                          })) {
                assertThat(started.url()).as("the node has adopted the ended epoch").isNull();
              }
            })
        .hasMessageContaining("waiting for a leader")
        .hasMessageContaining("node 1 at %s: connection refused", group.peers().addresses().get(1));
    assertThat(group.data(3).resolve("group")).doesNotExist();
  }
}
