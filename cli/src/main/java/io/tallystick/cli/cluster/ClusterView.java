package io.tallystick.cli.cluster;

import io.tallystick.options.ExitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** State of a cluster's nodes at about the same time. Pure. */
public record ClusterView(List<NodeView> nodes) {
  public ClusterView {
    nodes = List.copyOf(nodes);
  }

  /**
   * The leader. If several nodes claim to lead, the one with the highest term: the others have not
   * noticed yet.
   */
  public Optional<NodeView> leader() {
    return nodes.stream().filter(NodeView::isLeader).max(Comparator.comparingLong(NodeView::term));
  }

  /** Whether every node responded. */
  public boolean allReachable() {
    return nodes.stream().allMatch(NodeView::reachable);
  }

  /**
   * Whether the cluster has a leader, which may be a member added from another machine: a follower
   * is ready only while it knows a leader.
   */
  public boolean isLed() {
    return leader().isPresent() || nodes.stream().anyMatch(NodeView::ready);
  }

  /** Whether every node responded, all follow the same leader, and no histories differ. */
  public boolean healthy() {
    long leaders = nodes.stream().filter(NodeView::isLeader).count();
    boolean led = leaders == 1 || (leaders == 0 && nodes.stream().allMatch(NodeView::ready));
    return allReachable() && led && differing().isEmpty();
  }

  /** Whether every node responded, one leads, and all have the same newest batch. */
  public boolean level() {
    return healthy()
        && nodes.stream().map(NodeView::sealed).distinct().count() == 1
        && nodes.stream().map(NodeView::head).distinct().count() == 1
        && nodes.stream().allMatch(node -> node.sealed() == node.settled());
  }

  /** Highest settled height known to any node. */
  public long settled() {
    return nodes.stream().mapToLong(NodeView::settled).max().orElse(0);
  }

  /** Number of settled batches that a node has not applied yet. */
  public long behind(NodeView node) {
    return Math.max(0, settled() - node.applied());
  }

  /** Two nodes with different batches at the same height; empty if there are none. */
  public Optional<String> differing() {
    for (NodeView one : nodes) {
      for (NodeView other : nodes) {
        boolean comparable =
            one.node() < other.node()
                && one.sealed() == other.sealed()
                && !one.head().isEmpty()
                && !other.head().isEmpty();
        if (comparable && !one.head().equals(other.head())) {
          return Optional.of(
              "nodes %s and %s differ at height %s: %s and %s"
                  .formatted(one.node(), other.node(), one.sealed(), one.head(), other.head()));
        }
      }
    }
    return Optional.empty();
  }

  public Optional<NodeView> node(int number) {
    return nodes.stream().filter(node -> node.node() == number).findFirst();
  }

  /** 0 if healthy, 3 if no node responded, otherwise 1. */
  public int exitCode() {
    if (nodes.stream().noneMatch(NodeView::reachable)) {
      return ExitCode.UNREACHABLE;
    }
    return healthy() ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
