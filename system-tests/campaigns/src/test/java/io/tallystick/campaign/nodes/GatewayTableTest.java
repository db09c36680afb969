package io.tallystick.campaign.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.campaign.nodes.GatewayRun.Way;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GatewayTableTest {
  private static GatewayRun run(Way way, int repetition, double perSecond) {
    ObjectNode figures = new ObjectMapper().createObjectNode();
    figures.put("transfers_per_s", perSecond).put("p50_ms", 1.5).put("p99_ms", 9.25);
    figures.put("server_cpu_us_per_request", 2_000 / perSecond);
    return new GatewayRun("bulk", way, repetition, figures);
  }

  @Test
  void ratiosAreToTheLeaderWithinARepetitionAndProcessorTimeIsForARequest() {
    List<GatewayRun> runs = new ArrayList<>();
    for (Way way : Way.values()) {
      // The machine runs at half speed in the second repetition.
      double share = way == Way.LEADER ? 1 : 0.5;
      runs.add(run(way, 1, 400 * share));
      runs.add(run(way, 2, 200 * share));
    }
    assertThat(new GatewayTable(runs).markdown())
        .contains(
            "| bulk | the leader | 300 | 1.00 | 1.5 | 9.3 | 7.5 |",
            "| bulk | a follower | 150 | 0.50 | 1.5 | 9.3 | 15.0 |",
            "| bulk | a gateway with `--ledger-url` | 150 | 0.50 |");
  }
}
