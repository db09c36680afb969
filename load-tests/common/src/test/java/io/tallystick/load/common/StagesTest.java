package io.tallystick.load.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tallystick.load.common.ServerMetrics.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StagesTest {
  /** A node of two, whose requests spent 1 ms each in the response and the rest in the fsync. */
  private static Node node(String url, int startedAt, int requests, double fsyncSeconds) {
    return Node.of(
        url,
        String.join(
            "\n",
            "# TYPE tallystick_transfer_stage_seconds histogram",
            "process_start_time_seconds 1.79870000" + startedAt + "E9",
            "tallystick_raft_voter 1.0",
            "tallystick_raft_voters 2.0",
            "tallystick_transfer_stage_seconds_count{stage=\"log_fsync\"} " + requests,
            "tallystick_transfer_stage_seconds_sum{stage=\"log_fsync\"} " + fsyncSeconds,
            "tallystick_transfer_stage_seconds_count{stage=\"response\"} " + requests,
            "tallystick_transfer_stage_seconds_sum{stage=\"response\"} " + requests / 1e3,
            "tallystick_transfer_stage_seconds_count{stage=\"seal\"} " + requests,
            "tallystick_transfer_stage_seconds_sum{stage=\"seal\"} " + requests / 2e3,
            "tallystick_transfer_stage_seconds_count{stage=\"journal\"} 0",
            "tallystick_batch_rows_count " + requests,
            "tallystick_batch_rows_sum " + 4 * requests,
            "tallystick_transfers_total{result=\"created\"} " + 3 * requests,
            "tallystick_transfers_total{result=\"exists\"} " + requests,
            "tallystick_cluster_messages_total " + 10 * requests));
  }

  private static JsonNode between(List<Node> before, List<Node> after) {
    return Stages.between(new ServerMetrics(before), new ServerMetrics(after)).json();
  }

  /** Node a has 100 requests with an fsync of 2 ms; node b had 50 before the run. */
  private static JsonNode withSecond(Node after) {
    return between(
        List.of(node("a", 1, 1_000, 90), node("b", 2, 50, 1)),
        List.of(node("a", 1, 1_100, 90.2), after));
  }

  @Test
  void meansAreOfTheRunAndWeightedByRequests() {
    JsonNode stages = withSecond(node("b", 2, 350, 2.8));
    assertThat(stages.at("/mean_ms/log_fsync").asDouble()).isEqualTo(5);
    assertThat(stages.path("mean_ms")).hasSize(9);
    assertThat(stages.path("total_ms").asDouble()).isEqualTo(6);
    assertThat(stages.path("seal_ms").asDouble()).isEqualTo(0.5);
    assertThat(stages.has("journal_ms")).isFalse();
    assertThat(stages.path("rows_per_batch").asDouble()).isEqualTo(4);
    assertThat(stages.path("messages_per_transfer").asDouble()).isEqualTo(2.5);
    assertThat(stages.path("notes")).isEmpty();
    assertThat(StagesSection.html(stages))
        .contains("<svg", "log_fsync: 5.000 ms", "83.3 %", "<dd>2.500</dd>");
    assertThat(StagesSection.line(stages))
        .startsWith("6.000 ms on 2 nodes; largest: log_fsync 5.000 ms, response 1.000 ms");
  }

  @Test
  void aNodeThatRestartedOrFellSilentIsLeftOutAndNamed() {
    for (Node second :
        List.of(node("b", 3, 350, 2.8), node("b", 2, 10, 2.8), Node.unread("b", "<refused>"))) {
      JsonNode stages = withSecond(second);
      assertThat(stages.at("/mean_ms/log_fsync").asDouble()).isEqualTo(2);
      assertThat(stages.has("messages_per_transfer")).isFalse();
      assertThat(StagesSection.html(stages))
          .contains("Left out b: ", "1 node")
          .doesNotContain("<refused>");
      assertThat(StagesSection.line(stages)).contains(" on 1 node", ". Left out b: ");
    }
  }

  @Test
  void messagesPerTransferRequireTheWholeCluster() {
    JsonNode stages = between(List.of(node("a", 1, 0, 0)), List.of(node("a", 1, 100, 0.2)));
    assertThat(stages.has("messages_per_transfer")).isFalse();
    assertThat(stages.at("/notes/0").asText()).contains("every node");
  }

  @Test
  void withoutStagesTheSectionGivesTheReason() {
    List<Node> old = List.of(Node.of("a", "tallystick_ready 1.0"), Node.of("b", ""));
    assertThat(StagesSection.html(between(old, old)))
        .contains("Not available. a, b: /metrics has no stage times")
        .doesNotContain("<svg");
    List<Node> idle = List.of(node("a", 1, 5, 1));
    assertThat(StagesSection.line(between(idle, idle))).contains("timed no request");
    assertThat(StagesSection.html(MissingNode.getInstance())).contains("did not record");
  }
}
