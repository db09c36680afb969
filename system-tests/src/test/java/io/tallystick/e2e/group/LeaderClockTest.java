package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.pipeline.WallClock;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes, each with an adjustable clock. */
@Tag("cluster")
class LeaderClockTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int NODES = 3;

  @TempDir Path folder;

  private final AtomicLongArray aheadNanos = new AtomicLongArray(NODES + 1);

  /** Since when a node's clock runs ten percent slow, as {@link System#nanoTime()}; 0 for never. */
  private final AtomicLongArray slowSinceNanos = new AtomicLongArray(NODES + 1);

  private long nowNanos(int node) {
    long slowSince = slowSinceNanos.get(node);
    long behind = slowSince == 0 ? 0 : (System.nanoTime() - slowSince) / 10;
    return WallClock.nowNanos() + aheadNanos.get(node) - behind;
  }

  private void anotherLeadsOnceTheLeadersClockGoesWrong(IntConsumer wrong) throws Exception {
    try (TestCluster cluster =
        TestCluster.embed(
            folder,
            NODES,
            (number, node) -> node.embeddedBy(new EmbeddedLauncher(() -> nowNanos(number))))) {
      int first = awaitOther(cluster, 0);
      assertThat(settles(cluster, first, "EUR")).isTrue();
      wrong.accept(first);
      awaitOther(cluster, first);
      Awaitility.await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(settles(cluster, first, "USD")).isTrue());
      assertThat(cluster.leader()).isNotEqualTo(first);
    }
  }

  private static int awaitOther(TestCluster cluster, int than) {
    return Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(cluster::leader, leader -> leader != 0 && leader != than);
  }

  private static boolean settles(TestCluster cluster, int node, String ledger) throws Exception {
    return cluster
            .node(node)
            .post("/v1/ledgers", "{\"code\":\"%s\"}".formatted(ledger))
            .statusCode()
        == 200;
  }

  @Test
  void aLeaderWhoseClockIsBehindTheOthersHandsOver() throws Exception {
    anotherLeadsOnceTheLeadersClockGoesWrong(node -> slowSinceNanos.set(node, System.nanoTime()));
  }

  @Test
  void aLeaderThatRefusesItsOwnClockHandsOver() throws Exception {
    anotherLeadsOnceTheLeadersClockGoesWrong(
        node -> aheadNanos.set(node, TimeUnit.HOURS.toNanos(2)));
  }

  @Test
  void aNodeThatStartsEightHoursAheadRefusesSignedRequestsUntilItsClockIsCorrected()
      throws Exception {
    aheadNanos.set(3, TimeUnit.HOURS.toNanos(8));
    SigningKey operator = SigningKey.generate();
    try (TestCluster cluster =
        TestCluster.embed(
            folder,
            NODES,
            (number, node) ->
                node.signed(operator).embeddedBy(new EmbeddedLauncher(() -> nowNanos(number))))) {
      TestNode wrong = cluster.node(3);
      awaitOther(cluster, 3);
      Awaitility.await()
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(wrong.get("/health/ready").body())
                      .contains("s ahead of the other nodes"));

      var refusal = wrong.operator().post("/v1/ledgers", "{\"code\":\"EUR\"}");
      assertThat(refusal.statusCode()).isEqualTo(503);
      assertThat(refusal.body()).contains("clock_differs");
      assertThat(wrong.operator().get("/metrics").body())
          .contains("tallystick_clock_offset_seconds 2879", "tallystick_clock_agreed 1");

      aheadNanos.set(3, 0);
      assertThat(wrong.operator().post("/v1/ledgers", "{\"code\":\"EUR\"}").body())
          .contains("\"created\"");
    }
  }
}
