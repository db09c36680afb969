package io.tallystick.campaign.network;

import io.tallystick.load.process.Gauges;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a node's health port reports.
 *
 * @param text Prometheus' text format; empty if the node did not respond
 */
record NodeMetrics(String text) {
  boolean leads() {
    return value("tallystick_role{role=\"leader\"}") == 1;
  }

  /** Members of the Akka cluster that are up, less those that are unreachable. */
  int membersInReach() {
    return value(Gauges.CLUSTER_MEMBERS) - value(Gauges.CLUSTER_UNREACHABLE);
  }

  /** Restarts within the process; 0 for a release that does not count them. */
  int restarts() {
    return series("tallystick_restarts_total").mapToInt(NodeMetrics::valueOf).sum();
  }

  /**
   * The labels of those and of dead direct links; empty for a release that does not probe its
   * lanes.
   */
  List<String> deadLanes() {
    return Stream.concat(
            series("tallystick_cluster_lane_up{"), series("tallystick_cluster_link_up{"))
        .filter(line -> valueOf(line) == 0)
        .map(line -> line.substring(line.indexOf('{'), line.lastIndexOf(' ')))
        .toList();
  }

  private Stream<String> series(String prefix) {
    return text.lines().filter(line -> line.startsWith(prefix));
  }

  private static int valueOf(String line) {
    return (int) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
  }

  private int value(String name) {
    return (int) Gauges.value(text, name).orElse(0);
  }
}
