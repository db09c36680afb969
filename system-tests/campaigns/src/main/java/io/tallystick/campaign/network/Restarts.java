package io.tallystick.campaign.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Restarts within the nodes' processes during a fault and its healing.
 *
 * @param counts of node 1, node 2 and so on
 */
record Restarts(List<Integer> counts) {
  int total() {
    return counts.stream().mapToInt(Integer::intValue).sum();
  }

  /** One of the removable nodes may restart, once. If all are removable, each may. */
  List<String> beyond(Set<Integer> removable) {
    List<String> findings = new ArrayList<>();
    for (int node = 1; node <= counts.size(); node++) {
      int count = counts.get(node - 1);
      int allowed = removable.contains(node) ? 1 : 0;
      if (count > allowed) {
        findings.add("restarts of node %d: %d, allowed: %d".formatted(node, count, allowed));
      }
    }
    if (findings.isEmpty() && total() > 1 && removable.size() < counts.size()) {
      findings.add("both ends of the link restarted");
    }
    return findings;
  }
}
