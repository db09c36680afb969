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

  private final Address self;
  private final Predicate<Address> reaches;

  JoinTargets(Address self, Predicate<Address> reaches) {
    this.self = self;
    this.reaches = reaches;
  }

  /**
   * Returns Akka's seed nodes, or none if this node must wait.
   *
   * @param view on a follower the leader's; on the leader that of a follower that is a full member
   */
  List<Address> seeds(RaftView raft, Optional<ClusterView> view) {
    if (raft.isLedBy(self)) {
      return raft.hasMajority() ? ofLeader(raft, view) : List.of();
    }
    return view.filter(this::reachesAllMembers).isPresent()
        ? raft.leader().filter(reaches).stream().toList()
        : List.of();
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
