package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.BuildVersion;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What orchestrators and operators see of a real group. */
@Tag("cluster")
class ReadyGroupTest {
  @Test
  void aNodeIsReadyOnlyWithAVoteALeaderAndTheHistory(@TempDir Path folder) throws Exception {
    try (TestCluster group = TestCluster.embed(folder, 3)) {
      Payments.awaitReady(group);
      Payments.openAccounts(group.node(1));
      Payments.pay(group.node(1), 1, 20);
      everyNodeShowsEveryCommit(group.node(2));

      group.stop(3);
      FileTree.remove(group.data(3));
      TestNode emptied = group.start(3);
      Awaitility.await()
          .atMost(Payments.PATIENCE)
          .pollInterval(Duration.ofMillis(20))
          .until(() -> emptied.get("/health/ready").statusCode() == 200);
      assertThat(emptied.get("/metrics").body()).contains("\ntallystick_raft_voter 1");
      assertThat(emptied.get("/v1/transfers/t-20?consistency=local").statusCode()).isEqualTo(200);

      // As an orchestrator would: the next node goes as soon as this one is ready.
      group.stop(1);
      Payments.pay(emptied, 21, 21);
      group.stop(2);
      Awaitility.await()
          .atMost(Payments.PATIENCE)
          .until(() -> emptied.get("/health/ready").body().contains("the leader is unknown"));
      assertThat(emptied.get("/health/live").statusCode()).isEqualTo(200);

      group.stop(3);
      List.of(1, 2, 3).forEach(group::start);
      Payments.awaitReady(group);
    }
  }

  private static void everyNodeShowsEveryCommit(TestNode node) {
    String commit = BuildVersion.commit().isEmpty() ? "unknown" : BuildVersion.commit();
    Awaitility.await()
        .atMost(Payments.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(node.client("status").ok().out())
                    .contains("node 1 %1$s, node 2 %1$s, node 3 %1$s\n".formatted(commit)));
    assertThat(node.client("node", "list").ok().out().lines().filter(line -> line.endsWith(commit)))
        .hasSize(3);
  }
}
