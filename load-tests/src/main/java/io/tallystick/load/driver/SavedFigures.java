package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.baseline.MergeOptions.Merged;
import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** What {@code --save} keeps of a run, and the report of runs that were merged from it. */
final class SavedFigures {
  /** Latencies are taken in microseconds, but runs on an idle machine differ by this much. */
  private static final double LATENCY_RESOLUTION_MS = 0.1;

  /** One pause of a run is too random to fail it. */
  private static final Metric LONGEST_PAUSE = new Metric("longest_pause_ms", true, false, 0);

  private static final String TRANSFERS = "transfers";

  private SavedFigures() {}

  /**
   * @param figures the run's report
   * @param micros the latencies of its requests with transfers
   */
  static void record(JsonNode figures, Histogram micros, Recording into) {
    Map<String, Long> failures = new LinkedHashMap<>();
    for (String counts : new String[] {"refused", "http_problems"}) {
      for (var count : figures.path(counts).properties()) {
        failures.merge(count.getKey(), count.getValue().asLong(), Long::sum);
      }
    }
    long fromMs = figures.path("measured_from_ms").asLong();
    into.sum(
            Metric.rate("transfers_per_s", !figures.has("rate")),
            figures.path("transfers_per_s").asDouble())
        .latencies(TRANSFERS, micros)
        .percentile(Metric.time("p50_ms", LATENCY_RESOLUTION_MS), TRANSFERS, 50)
        .percentile(Metric.time("p99_ms", LATENCY_RESOLUTION_MS), TRANSFERS, 99)
        .highest(LONGEST_PAUSE, figures.path("longest_pause_ms").asDouble())
        .failures(failures)
        .during(fromMs, fromMs + 1_000 * figures.path("seconds").asLong())
        .detail("seed", figures.path("seed"))
        .detail("stages", figures.path("stages"));
    recordServer(figures, into);
  }

  static void recordServer(JsonNode figures, Recording into) {
    Map<String, String> facts = new LinkedHashMap<>();
    figures
        .path("server")
        .properties()
        .forEach(one -> facts.put(one.getKey(), one.getValue().asText()));
    into.server(facts);
  }

  /** Whether two generators drew the same transfer ids. */
  static boolean sharesSeed(Merged run) {
    return run.parts().stream().map(one -> one.toJson().at("/details/seed")).distinct().count()
        < run.parts().size();
  }

  /**
   * The figures that merge exactly. The generators read the same servers, so the stages are those
   * of the first.
   */
  static ObjectNode report(Merged run) {
    JsonNode saved = run.all().toJson();
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("scenario", run.kind().command().substring(DriverOptions.KIND.length()));
    root.put("generators", Integer.parseInt(run.kind().parameters().get("generators")));
    run.kind().parameters().forEach(root.putObject("parameters")::put);
    root.set("server", saved.path("server"));
    run.all()
        .values()
        .forEach((metric, value) -> root.put(metric.name(), Rounding.thousandths(value)));
    LatencyFigures.addTransfers(root, run.all().latenciesOf(TRANSFERS));
    root.set("failures", saved.path("failures"));
    root.set("stages", saved.at("/details/stages"));
    return root;
  }
}
