package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The CPU time of each node on this machine, per settled transfer. On separate machines the busiest
 * node limits the cluster's rate.
 */
record NodeFigures(Target target, ServerMeter.Reading before, ServerMeter.Reading after) {
  private static final double MICROS_PER_SECOND = 1e6;

  /** Adds {@code by_node}, and {@code busiest_node} if every node's CPU time is known. */
  void addTo(ObjectNode root, double transfersPerSecond) {
    ArrayNode all = root.putArray("by_node");
    List<Target.Node> nodes = target.nodes();
    double nanos = after.nanos() - before.nanos();
    int known = 0;
    int busiest = 0;
    for (int i = 0; i < nodes.size(); i++) {
      ObjectNode node = all.addObject().put("node", nodes.get(i).name());
      node.put("loaded", target.urls().contains(nodes.get(i).url()));
      // A node without any CPU time was stopped throughout.
      if (cpuNanos(i) > 0 && transfersPerSecond > 0) {
        double cores = cpuNanos(i) / nanos;
        node.put("cpu_cores", Rounding.thousandths(cores));
        node.put(
            "cpu_us_per_transfer",
            Rounding.thousandths(cores * MICROS_PER_SECOND / transfersPerSecond));
        known++;
        busiest = cpuNanos(i) > cpuNanos(busiest) ? i : busiest;
      }
    }
    if (known == nodes.size()) {
      root.put("busiest_node", nodes.get(busiest).name());
      root.set("busiest_node_cpu_us_per_transfer", all.get(busiest).get("cpu_us_per_transfer"));
    }
  }

  private long cpuNanos(int node) {
    return after.nodes().get(node).cpuNanosSince(before.nodes().get(node));
  }
}
