package io.tallystick.cluster.membership;

import akka.actor.Address;
import akka.remote.UniqueAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which nodes a node outside the Akka cluster asks for admission. Pure.
 *
 * <p>A follower waits until it reaches every member, since its broken link would block its own join
 * and get it removed again. The leader never waits, and only the leader forms a cluster.
 *
 * <p>An account's actor settles in the history of the node that hosts it. So a leader asks only
 * nodes that follow it: after a recovery, other peers may still run in the epoch that has ended.
 */
final class JoinTargets {
  /**
   * How long to wait for the view of a leader that responds to probes. A node of 0.6 sends none.
   */
  static final int VIEW_TICKS_MAX = 4;

  private final Address self;
  private final Predicate<Address> reaches;
  private int ticksWithoutView;

  JoinTargets(Address self, Predicate<Address> reaches) {
    this.self = self;
    this.reaches = reaches;
  }

  /**
   * Counts a tick; returns Akka's seed nodes, or none if this node must wait.
   *
   * @param view on a follower the leader's; on the leader that of a follower that is a full member
   */
  List<Address> tick(RaftView raft, Optional<ClusterView> view) {
    if (raft.isLedBy(self)) {
      return raft.hasMajority() ? ofLeader(raft, view) : List.of();
    }
    Optional<Address> leader = raft.leader().filter(reaches);
    ticksWithoutView = leader.isPresent() && view.isEmpty() ? ticksWithoutView + 1 : 0;
    boolean joins = view.map(this::reachesAllMembers).orElse(ticksWithoutView > VIEW_TICKS_MAX);
    return joins ? leader.stream().toList() : List.of();
  }

  private List<Address> ofLeader(RaftView raft, Optional<ClusterView> view) {
    if (view.isPresent()) {
      return List.of(view.get().viewer().address());
    }
    // The first seed forms a cluster if none of the others is in one.
    return Stream.concat(Stream.of(self), raft.responding().stream()).toList();
  }

  private boolean reachesAllMembers(ClusterView view) {
    return view.has(view.viewer())
        && view.live().stream()
            .map(UniqueAddress::address)
            .allMatch(node -> node.equals(self) || reaches.test(node));
  }
}
