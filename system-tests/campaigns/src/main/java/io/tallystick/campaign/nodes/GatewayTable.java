package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.tallystick.campaign.bench.Markdown;
import io.tallystick.campaign.nodes.GatewayRun.Way;
import io.tallystick.load.process.Repetitions;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The medians of each scenario for each route into a group.
 *
 * @param runs for each scenario at least one run on the leader in each repetition
 */
record GatewayTable(List<GatewayRun> runs) {
  private static final String HEAD =
      "| scenario | sent to | settled/s | relative to leader | p50 ms | p99 ms | its CPU µs per"
          + " request |\n"
          + "|---|---|---:|---:|---:|---:|---:|";

  /** Median of the ratios to the leader's rate in the same repetition. */
  double ratio(String scenario, Way way) {
    return median(
        scenario, way, run -> run.settledPerSecond() / leader(scenario, run.repetition()));
  }

  private double leader(String scenario, int repetition) {
    return runs.stream()
        .filter(run -> run.scenario().equals(scenario) && run.way() == Way.LEADER)
        .filter(run -> run.repetition() == repetition)
        .findFirst()
        .orElseThrow()
        .settledPerSecond();
  }

  private double median(String scenario, Way way, ToDoubleFunction<GatewayRun> figure) {
    return Repetitions.median(
        runs.stream()
            .filter(run -> run.scenario().equals(scenario) && run.way() == way)
            .mapToDouble(figure));
  }

  String markdown() {
    Markdown text = new Markdown();
    text.line(HEAD);
    for (String scenario : runs.stream().map(GatewayRun::scenario).distinct().toList()) {
      for (Way way : Way.values()) {
        text.line(
            "| %s | %s | %,.0f | %.2f | %.1f | %.1f | %.1f |",
            scenario,
            way.words(),
            median(scenario, way, GatewayRun::settledPerSecond),
            ratio(scenario, way),
            median(scenario, way, GatewayRun::p50Ms),
            median(scenario, way, GatewayRun::p99Ms),
            median(scenario, way, GatewayRun::microsPerRequest));
      }
    }
    return text.toString();
  }

  ArrayNode json() {
    ArrayNode all = new ObjectMapper().createArrayNode();
    for (GatewayRun run : runs) {
      all.addObject()
          .put("scenario", run.scenario())
          .put("way", run.way().name().toLowerCase(Locale.ROOT))
          .put("repetition", run.repetition())
          .put("way_cpu_us_per_request", run.microsPerRequest())
          .set("figures", run.figures());
    }
    return all;
  }
}
