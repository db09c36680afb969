package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sharded actors of ordinary accounts in three processes, with the default timers. */
@Tag("cluster")
@Tag("elections")
class OrdinaryAccountsTest {
  private static final int ACCOUNTS = 24;
  private static final Map<String, String> DEFAULT_TIMERS =
      Map.of("log.election-timeout-min", "500ms", "log.election-timeout-max", "1s");

  /** The nodes must not rely on Akka to notice the loss, which takes longer than an election. */
  private static final String SLOW_AKKA =
      "akka.cluster.failure-detector.acceptable-heartbeat-pause = 5m";

  /** The timeout of a request: none may wait that long for a lost actor. */
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(10);

  private static final String TRANSFER =
      """
      {"id":"%s","debit_account_id":"a%d","credit_account_id":"b","amount":"1","ledger":"EUR","code":1}""";

  @TempDir Path folder;
  private int transfers;

  private static long metric(TestNode node, String name) throws IOException, InterruptedException {
    String prefix = "tallystick_accounts_" + name + " ";
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(prefix.length())))
        .findFirst()
        .orElseThrow();
  }

  /** Pays from an account through every node; returns how many transfers each node's actors got. */
  private List<Long> payThroughEveryNode(TestCluster group, int account) throws Exception {
    List<Long> passed = new ArrayList<>();
    for (TestNode node : group.nodes().values()) {
      passed.add(-metric(node, "passed"));
    }
    for (TestNode node : group.nodes().values()) {
      node.create("/v1/transfers", TRANSFER.formatted("t" + ++transfers, account));
    }
    for (int i = 0; i < passed.size(); i++) {
      passed.set(i, passed.get(i) + metric(group.node(i + 1), "passed"));
    }
    return passed;
  }

  private boolean anActorOnTheLeaderServesAllNodes(TestCluster group) throws Exception {
    int leader = group.awaitLeader();
    List<Long> expected = new ArrayList<>(List.of(0L, 0L, 0L));
    expected.set(leader - 1, 3L);
    return payThroughEveryNode(group, transfers / 3 % ACCOUNTS).equals(expected);
  }

  private static boolean settles(TestNode node, int account) throws Exception {
    HttpResponse<String> response =
        node.post("/v1/transfers", TRANSFER.formatted("after" + account, account));
    assertThat(response.statusCode()).isIn(200, 503, 504);
    return response.statusCode() == 200 && response.body().matches("(?s).*\"(created|exists)\".*");
  }

  @Test
  void everyAccountSettlesAgainSoonAfterTheLeaderIsKilledWithItsActors() throws Exception {
    Path config = Files.writeString(folder.resolve("node.conf"), SLOW_AKKA);
    try (TestCluster group =
        TestCluster.launch(folder, 3, (number, node) -> node.config(config).set(DEFAULT_TIMERS))) {
      TestNode first = group.node(group.awaitLeader());
      first.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      first.create("/v1/accounts", "{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}");
      for (int account = 0; account < ACCOUNTS; account++) {
        first.create("/v1/accounts", "{\"id\":\"a" + account + "\",\"ledger\":\"EUR\",\"code\":1}");
      }
      for (int node = 1; node <= 3; node++) {
        group.awaitVote(node);
      }
      Awaitility.await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> anActorOnTheLeaderServesAllNodes(group));

      group.kill(group.awaitLeader());
      long killedNanos = System.nanoTime();

      TestNode survivor = group.nodes().values().iterator().next();
      for (int i = 0; i < ACCOUNTS; i++) {
        int account = i;
        Awaitility.await()
            .atMost(Duration.ofMinutes(1))
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(50))
            .until(() -> settles(survivor, account));
      }
      assertThat(Duration.ofNanos(System.nanoTime() - killedNanos)).isLessThan(RECOVERY_MAX);
    }
  }
}
