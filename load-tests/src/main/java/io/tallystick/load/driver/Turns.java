package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The turns of two versions under one workload. A ratio is the median of the rounds' own ratios,
 * since a machine's speed changes less within a round than between rounds.
 */
final class Turns {
  private static final List<String> FIGURES =
      List.of(
          "transfers_per_s",
          "p50_ms",
          "p99_ms",
          "busiest_node_cpu_us_per_transfer",
          "serial_thread_cpu_us_per_transfer");

  private final String workload;
  private final List<JsonNode> older = new ArrayList<>();
  private final List<JsonNode> newer = new ArrayList<>();

  Turns(String workload) {
    this.workload = workload;
  }

  /** Adds the reports of one round. */
  void add(JsonNode ofOlder, JsonNode ofNewer) {
    older.add(ofOlder);
    newer.add(ofNewer);
  }

  /** The comparison of each figure that every turn measured, and the turns' own reports. */
  ObjectNode json() {
    ObjectNode root = JsonNodeFactory.instance.objectNode().put("workload", workload);
    ObjectNode figures = root.putObject("figures");
    for (String name : FIGURES) {
      IntToDoubleFunction before = round -> older.get(round).path(name).asDouble();
      IntToDoubleFunction after = round -> newer.get(round).path(name).asDouble();
      if (sorted(before)[0] > 0 && sorted(after)[0] > 0) {
        double[] ratios = sorted(round -> after.applyAsDouble(round) / before.applyAsDouble(round));
        figures
            .putObject(name)
            .put("old", median(sorted(before)))
            .put("new", median(sorted(after)))
            .put("ratio", median(ratios))
            .put("ratio_lowest", Rounding.thousandths(ratios[0]))
            .put("ratio_highest", Rounding.thousandths(ratios[ratios.length - 1]));
      }
    }
    root.putArray("old_turns").addAll(older);
    root.putArray("new_turns").addAll(newer);
    return root;
  }

  String table() {
    StringBuilder text = new StringBuilder(workload).append('\n');
    text.append(
        "  %-34s %12s %12s %8s  %s\n"
            .formatted("median of " + older.size() + " rounds", "old", "new", "new/old", "range"));
    for (var figure : json().path("figures").properties()) {
      JsonNode values = figure.getValue();
      text.append(
          String.format(
              Locale.ROOT,
              "  %-34s %,12.2f %,12.2f %8.2f  %.2f … %.2f\n",
              figure.getKey(),
              values.path("old").asDouble(),
              values.path("new").asDouble(),
              values.path("ratio").asDouble(),
              values.path("ratio_lowest").asDouble(),
              values.path("ratio_highest").asDouble()));
    }
    return text.toString();
  }

  private double[] sorted(IntToDoubleFunction ofRound) {
    return IntStream.range(0, older.size()).mapToDouble(ofRound).sorted().toArray();
  }

  private static double median(double[] sorted) {
    return Rounding.thousandths((sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2);
  }
}
