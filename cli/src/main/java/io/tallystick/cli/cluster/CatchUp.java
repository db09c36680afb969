package io.tallystick.cli.cluster;

import io.tallystick.toolkit.format.Quantities;
import java.util.OptionalLong;

/**
 * Decides whether a restarted node has caught up: it is ready, and has applied everything that was
 * settled when it first responded under a leader. Under load it never reaches the leader's current
 * height.
 */
final class CatchUp {

  private final int node;
  private OptionalLong goal = OptionalLong.empty();
  private String words;

  CatchUp(int node) {
    this.node = node;
    this.words = "node " + node + ": starting";
  }

  /** Takes the latest view of the cluster; returns whether the node has caught up. */
  boolean see(ClusterView view) {
    return view.node(node).filter(NodeView::reachable).map(own -> see(view, own)).orElse(false);
  }

  private boolean see(ClusterView view, NodeView own) {
    if (!view.isLed()) {
      words = "node " + node + ": " + own.role() + ", no leader";
      return false;
    }
    if (goal.isEmpty()) {
      goal = OptionalLong.of(view.settled());
    }
    words =
        "node %s: %s, height %s of %s"
            .formatted(
                node,
                own.role(),
                Quantities.count(own.applied()),
                Quantities.count(goal.getAsLong()));
    return own.ready() && own.applied() >= goal.getAsLong();
  }

  /** The node's progress, for a progress line. */
  String words() {
    return words;
  }
}
