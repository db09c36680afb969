package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.e2e.transfers.ManyTransfers;
import io.tallystick.e2e.transfers.NotesTest;
import io.tallystick.node.NodeExit;
import io.tallystick.settlement.Body;
import io.tallystick.system.Patience;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes keep one order, whatever happens to one of them. */
@Tag("cluster")
class ThreeNodesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final int BODIES_MAX = 200;
  private static final String FIRST_INDEX = "tallystick_log_first_index";
  private static final String MEMBERS = "/v1/cluster/members";

  private static final String NOTE = ",\"note\":\"invoice 4711\"";
  private static final String PAYMENT =
      "[{\"id\":\"%s\",\"debit_account_id\":\"a\",\"credit_account_id\":\"b\",\"amount\":\"1\",\"ledger\":\"EUR\",\"code\":1%s}]";

  @TempDir Path folder;

  @Test
  @Tag("elections")
  void theOrderGoesOnWithoutItsLeaderAndTheOneThatCameBackHasTheSameHashes() throws Exception {
    try (TestCluster cluster = TestCluster.embedWithRealTimers(folder, 3)) {
      int first = awaitLeader(cluster);
      declare(cluster.node(first));
      pay(cluster.node(first), "before");
      cluster.stop(first);
      int second = awaitLeader(cluster);
      assertThat(second).isNotEqualTo(first);
      pay(cluster.node(second), "without");
      assertThat(cluster.node(second).get("/v1/transfers/before").statusCode()).isEqualTo(200);
      cluster.start(first);
      awaitEqualHashes(cluster);
      for (TestNode node : cluster.nodes().values()) {
        assertThat(node.get("/v1/transfers/without").body()).contains("\"created\"");
        awaitMembers(node, 3);
      }
    }
  }

  @Test
  void everyNodeTakesEveryRequestAndReadsWhatWasAnsweredElsewhere() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      int leader = awaitLeader(cluster);
      int follower = leader == 1 ? 2 : 1;
      int other = 6 - leader - follower;
      declare(cluster.node(follower));
      // From its first payment on, a new group uses a format that all its nodes can read.
      assertThat(cluster.node(follower).post("/v1/transfers", PAYMENT.formatted("n", NOTE)).body())
          .contains("created");
      for (int payment = 0; payment < 20; payment++) {
        String id = "p-" + payment;
        pay(cluster.node(follower), id);
        // Reads use a barrier: any acknowledged transfer is visible on every node.
        assertThat(cluster.node(other).get("/v1/transfers/" + id).statusCode()).isEqualTo(200);
        assertThat(cluster.node(leader).get("/v1/accounts/b").body())
            .contains("\"credits_posted\":\"" + (payment + 2) + "\"");
      }
      for (TestNode node : cluster.nodes().values()) {
        assertThat(NotesTest.noteOf(node, "n")).isEqualTo("invoice 4711");
      }
      ManyTransfers.settle(cluster.node(other).url(), 3, 1);
      assertThat(cluster.node(follower).get("/v1/accounts/b").body())
          .contains("\"credits_posted\":\"" + (21 + 3 * 8_190) + "\"");
      awaitEqualHashes(cluster);
    }
  }

  @Test
  void aNodeThatLostItsFolderGetsTheWholeHistoryAndItsVoteBack() throws Exception {
    Path smallLog = smallLog();
    try (TestCluster cluster =
        TestCluster.embed(folder, 3, (number, node) -> node.config(smallLog))) {
      int leader = awaitLeader(cluster);
      declare(cluster.node(leader));
      int lost = leader == 3 ? 2 : 3;
      cluster.stop(lost);
      wipe(cluster.data(lost));
      settleUntilLogIsCut(cluster.node(leader));
      cluster.start(lost);
      awaitEqualHashes(cluster);
      // Proves its vote: without the third node, these two settle.
      int third = 6 - leader - lost;
      cluster.awaitVote(lost);
      cluster.stop(third);
      Awaitility.await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(
              () -> {
                int now = cluster.leader();
                return now != 0 && tryPay(cluster.node(now), "with-the-new-one");
              });
    }
  }

  @Test
  void aNodeThatFellBehindCatchesUpWithALeaderThatItsListOfPeersDoesNotName() throws Exception {
    Path smallLog = smallLog();
    try (TestCluster cluster =
        TestCluster.embed(folder, 3, (number, node) -> node.config(smallLog))) {
      declare(cluster.node(awaitLeader(cluster)));
      TestNode joined = cluster.join(4);
      cluster.stop(2);
      cluster.lead(4);
      settleUntilLogIsCut(joined);
      cluster.start(2);
      awaitEqualHashes(cluster);
    }
  }

  @Test
  void whoeverLeadsLetsInWhomAnOperatorInvitedAndWhoLostHisFolder() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      int inviting = awaitLeader(cluster);
      declare(cluster.node(inviting));
      cluster.invite(4);
      int next = inviting % 3 + 1;
      cluster.lead(next);
      cluster.start(4);
      cluster.awaitVote(4);

      cluster.stop(4);
      wipe(cluster.data(4));
      cluster.lead(next % 3 + 1);
      cluster.start(4);
      cluster.awaitVote(4);
      awaitEqualHashes(cluster);
    }
  }

  @Test
  void aNodeThatLostItsLogAloneTakesNoPart() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      int leader = awaitLeader(cluster);
      declare(cluster.node(leader));
      pay(cluster.node(leader), "settled");
      awaitEqualHashes(cluster);
      int damaged = leader % 3 + 1;
      cluster.stop(damaged);
      wipe(cluster.data(damaged).resolve("log"));
      assertThatThrownBy(() -> cluster.start(damaged))
          .hasMessageContaining("There is no log")
          .hasMessageContaining("run recover --apply");
      pay(cluster.node(leader), "without");
    }
  }

  @Test
  void anyNodeTellsWhyTheLeaderRefusesAChangeOfTheMembers() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      int leader = awaitLeader(cluster);
      int lost = leader == 3 ? 2 : 3;
      int follower = 6 - leader - lost;
      cluster.stop(lost);
      Awaitility.await()
          .atMost(PATIENCE)
          .until(() -> cluster.node(leader).get("/v1/cluster").body().contains("active\":false"));
      TestNode asked = cluster.node(follower);
      assertThat(remove(asked, 9)).isEqualTo("404 node_not_found");
      assertThat(remove(asked, follower)).isEqualTo("422 membership_not_possible");
      assertThat(remove(asked, leader)).isEqualTo("422 membership_not_possible");
      String elsewhere = "{\"node\":%d,\"address\":\"127.0.0.1:1\"}";
      assertThat(SignedClient.code(asked.post(MEMBERS, elsewhere.formatted(follower))))
          .isEqualTo("422 node_address_differs");
      assertThat(SignedClient.code(asked.post(MEMBERS, "{\"node\":4,\"address\":\"node_4:1\"}")))
          .isEqualTo("400 address_malformed");
      assertThat(remove(asked, lost)).startsWith("200");
      awaitMembers(asked, 2);
    }
  }

  @Test
  void aLeaderThatIsRemovedStopsAndIsNotLetInAgain() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      int leader = awaitLeader(cluster);
      TestNode asked = cluster.node(leader % 3 + 1);
      // Refused until it knows that both other nodes are reachable.
      Awaitility.await()
          .atMost(PATIENCE)
          .until(() -> remove(asked, leader), response -> response.startsWith("200"));
      assertThat(
              CompletableFuture.supplyAsync(() -> exitCodeOf(cluster.node(leader)))
                  .get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .isEqualTo(NodeExit.REMOVED);
      String row = "\"node\":%d,\"role\"";
      assertThat(asked.get("/v1/cluster").body())
          .contains(row.formatted(leader % 3 + 1))
          .doesNotContain(row.formatted(leader));
    }
  }

  private static int exitCodeOf(TestNode node) {
    try {
      return node.awaitStop();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Settings that soon cut the beginning of the log. */
  private Path smallLog() throws Exception {
    return Files.writeString(
        folder.resolve("small.conf"),
        """
        tallystick.log.segment-bytes = 9 MiB
        tallystick.store.checkpoint-log-bytes = 4 MiB
        """);
  }

  private static String remove(TestNode asked, int node) throws Exception {
    return SignedClient.code(
        Patience.answer(
            () ->
                SignedClient.send(
                    asked.url(), "DELETE", MEMBERS + "/" + node, null, null, Map.of())));
  }

  /** Afterwards the node's log no longer reaches back to the time of the call. */
  private static void settleUntilLogIsCut(TestNode node) throws Exception {
    double first = metric(node, FIRST_INDEX);
    assertThat(first).isPositive();
    for (int body = 0; metric(node, FIRST_INDEX) == first; body++) {
      assertThat(body).as("bodies without a cut").isLessThan(BODIES_MAX);
      ManyTransfers.settle(node.url(), 1, 1 + (long) body * Body.ROWS_MAX);
    }
  }

  private static void awaitMembers(TestNode node, int members) {
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> metric(node, "tallystick_cluster_members") == members);
  }

  private static double metric(TestNode node, String name) throws Exception {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElse(-1);
  }

  private static int awaitLeader(TestCluster cluster) {
    return Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(cluster::leader, leader -> leader != 0);
  }

  private static void awaitEqualHashes(TestCluster cluster) {
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              Set<String> heads = new HashSet<>();
              for (TestNode node : cluster.nodes().values()) {
                String status = node.get("/v1/status").body();
                heads.add(
                    status.replaceAll(
                        ".*\"sealed_height\":(\\d+),\"sealed_hash\":\"(\\w+)\".*", "$1 $2"));
              }
              assertThat(heads).hasSize(1);
              assertThat(heads.iterator().next()).doesNotStartWith("0 ");
            });
  }

  private static void declare(TestNode node) throws Exception {
    node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
    node.create(
        "/v1/accounts",
        "[{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1},{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}]");
  }

  private static void pay(TestNode node, String id) throws Exception {
    node.create("/v1/transfers", PAYMENT.formatted(id, ""));
  }

  private static boolean tryPay(TestNode node, String id) throws Exception {
    return node.post("/v1/transfers", PAYMENT.formatted(id, ""))
        .body()
        .matches(".*\"result\":\"(created|exists)\".*");
  }

  private static void wipe(Path data) throws Exception {
    try (Stream<Path> below = Files.walk(data)) {
      for (Path each : below.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }
}
