package io.tallystick.cli.cluster.demo;

import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.toolkit.format.Quantities;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the verified histories of running nodes. Pure.
 *
 * <p>The nodes are verified one after another, and even an idle leader appends an empty batch to
 * close a journal unit, so equal histories may end at different heights. They are compared at the
 * head that all nodes reported before: a verification that expects this head gets past it only if
 * its hash matches.
 *
 * @param before state of the nodes before the first verification
 * @param reports one per node, each verified against the node's head in {@code before}
 */
public record NodeHistories(ClusterView before, List<VerifyReport> reports) {
  public NodeHistories {
    reports = List.copyOf(reports);
  }

  public boolean intact() {
    return reports.stream().allMatch(VerifyReport::intact);
  }

  /** Whether all histories contain the common head, and those of equal height end alike. */
  public boolean equal() {
    return before.level()
        && reports.stream().allMatch(report -> report.localHeight() >= before.settled())
        && !forked();
  }

  /** The result, as lines for the terminal. */
  public List<String> summary() {
    if (!intact()) {
      return List.of("THE HISTORY IS NOT INTACT ON ALL NODES.");
    }
    if (forked() || before.differing().isPresent()) {
      return List.of("THE NODES HAVE DIFFERENT HISTORIES.");
    }
    if (!equal()) {
      return List.of(
          "THE NODES DID NOT REACH THE SAME HEAD. A node is behind, or another client keeps"
              + " sending.");
    }
    List<String> lines = new ArrayList<>(List.of("All nodes have the same, intact history."));
    if (reports.stream().map(VerifyReport::localHeight).distinct().count() > 1) {
      lines.add(
          "They were compared at height "
              + Quantities.count(before.settled())
              + "; later batches settled during the verification.");
    }
    return lines;
  }

  private boolean forked() {
    for (VerifyReport one : reports) {
      for (VerifyReport other : reports) {
        if (one.localHeight() == other.localHeight()
            && !one.localHash().equals(other.localHash())) {
          return true;
        }
      }
    }
    return false;
  }
}
