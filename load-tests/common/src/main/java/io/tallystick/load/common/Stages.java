package io.tallystick.load.common;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * Where the time of a run's requests went, from the server's metrics before and after the run. Each
 * mean is the increase of all nodes' sums divided by that of their counts, and includes the
 * requests of other callers. A node that restarted or could not be read is left out and named.
 */
public final class Stages {
  /** Begins the note about a node whose times are not in the means. */
  static final String LEFT_OUT = "Left out ";

  /** The utilisation of each node whose own process saturated its cores, by URL. */
  static final String SATURATED_NODES = "saturated_nodes";

  private static final double MS_PER_SECOND = 1_000;

  /** Four decimals keep a tenth of a microsecond. */
  private static final double ROUNDING = 10_000;

  private final List<NodeInterval> nodes = new ArrayList<>();
  private final Map<String, List<String>> urlsByProblem = new LinkedHashMap<>();

  private Stages() {}

  /** Both readings must be of the same URLs, in the same order. */
  public static Stages between(ServerMetrics before, ServerMetrics after) {
    Checks.that(urls(before).equals(urls(after)), "both readings are of the same nodes");
    Stages stages = new Stages();
    for (int i = 0; i < before.nodes().size(); i++) {
      stages.add(new NodeInterval(before.nodes().get(i), after.nodes().get(i)));
    }
    return stages;
  }

  private static List<String> urls(ServerMetrics server) {
    return server.nodes().stream().map(ServerMetrics.Node::url).toList();
  }

  private void add(NodeInterval node) {
    node.problem()
        .ifPresentOrElse(
            problem ->
                urlsByProblem
                    .computeIfAbsent(problem, key -> new ArrayList<>())
                    .add(node.after().url()),
            () -> nodes.add(node));
  }

  /**
   * The figures, of which unknown ones are absent; or only {@code unavailable} with the reason.
   * {@link StagesSection} shows them.
   */
  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (NodeInterval node : nodes) {
      if (node.cpuUsed() >= RunVerdict.SATURATED) {
        json.withObjectProperty(SATURATED_NODES).put(node.after().url(), rounded(node.cpuUsed()));
      }
    }
    List<String> notes = new ArrayList<>();
    String leftOut = nodes.isEmpty() ? "" : LEFT_OUT;
    urlsByProblem.forEach(
        (problem, urls) -> notes.add(leftOut + String.join(", ", urls) + ": " + problem + "."));
    if (meanMs(Stage.RESPONSE.label()).isEmpty()) {
      if (!nodes.isEmpty() || notes.isEmpty()) {
        notes.add(
            0, "The nodes that were read timed no request with transfers; gateways time none.");
      }
      return json.put("unavailable", String.join(" ", notes));
    }
    ObjectNode means = json.putObject("mean_ms");
    double totalMs = 0;
    for (Stage stage : Stage.values()) {
      double ms = meanMs(stage.label()).orElse(0);
      means.put(stage.label(), rounded(ms));
      totalMs += ms;
    }
    json.put("total_ms", rounded(totalMs));
    put(json, "seal_ms", meanMs("seal"));
    put(json, "journal_ms", meanMs("journal"));
    put(json, "rows_per_batch", ratio(NodeInterval.ROWS_SUM, NodeInterval.ROWS_COUNT));
    if (!coversCluster()) {
      notes.add("Messages per transfer require the metrics of every node of the cluster.");
    } else if (nodes.stream().anyMatch(node -> node.has(NodeInterval.MESSAGES))) {
      put(json, "messages_per_transfer", ratio(NodeInterval.MESSAGES, NodeInterval.TRANSFERS));
    }
    json.put("nodes", nodes.size());
    notes.forEach(json.putArray("notes")::add);
    return json;
  }

  /** Whether as many voters and members of the Akka cluster were read as the nodes know of. */
  private boolean coversCluster() {
    String members = "tallystick_cluster_members";
    return count("tallystick_raft_voter") == highest("tallystick_raft_voters")
        && count(members) == highest(members);
  }

  private long count(String gauge) {
    return nodes.stream().filter(node -> node.gauge(gauge) > 0).count();
  }

  private long highest(String gauge) {
    return nodes.stream().mapToLong(node -> (long) node.gauge(gauge)).max().orElse(0);
  }

  private OptionalDouble meanMs(String stage) {
    return ratio(
        node -> MS_PER_SECOND * node.increase(NodeInterval.STAGE_SUM, stage),
        node -> node.increase(NodeInterval.STAGE_COUNT, stage));
  }

  private OptionalDouble ratio(String dividend, String divisor) {
    return ratio(node -> node.increase(dividend), node -> node.increase(divisor));
  }

  private OptionalDouble ratio(
      ToDoubleFunction<NodeInterval> dividend, ToDoubleFunction<NodeInterval> divisor) {
    double count = nodes.stream().mapToDouble(divisor).sum();
    return count > 0
        ? OptionalDouble.of(nodes.stream().mapToDouble(dividend).sum() / count)
        : OptionalDouble.empty();
  }

  private static void put(ObjectNode json, String field, OptionalDouble value) {
    value.ifPresent(known -> json.put(field, rounded(known)));
  }

  private static double rounded(double value) {
    return Math.round(value * ROUNDING) / ROUNDING;
  }
}
