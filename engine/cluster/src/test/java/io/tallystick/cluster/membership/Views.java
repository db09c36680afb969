package io.tallystick.cluster.membership;

import akka.actor.Address;
import akka.remote.UniqueAddress;
import io.tallystick.cluster.membership.ClusterView.BrokenLink;
import io.tallystick.cluster.membership.ClusterView.Node;
import io.tallystick.cluster.membership.ClusterView.Status;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Views of nodes 1 to 9, written as text. */
final class Views {
  private Views() {}

  static Address address(int node) {
    return new Address("akka", "tallystick", "host", node);
  }

  static UniqueAddress run(int node) {
    return new UniqueAddress(address(node), 100L + node);
  }

  static int node(Address address) {
    return address.getPort().orElseThrow();
  }

  /**
   * @param members a letter for each node from 1 on: Joining, Up, Leaving, Gone, or - for no member
   * @param broken such as "2>3 3>2", where 2 does not reach 3, nor 3 node 2; null for none
   */
  static ClusterView cluster(int viewer, String members, String broken) {
    List<Node> nodes = new ArrayList<>();
    for (int at = 0; at < members.length(); at++) {
      for (Status status : Status.values()) {
        if (status.name().charAt(0) == members.charAt(at)) {
          nodes.add(new Node(run(at + 1), status));
        }
      }
    }
    Set<BrokenLink> links =
        Stream.ofNullable(broken)
            .flatMap(text -> Stream.of(text.split(" ", -1)))
            .map(link -> new BrokenLink(run(link.charAt(0) - '0'), run(link.charAt(2) - '0')))
            .collect(Collectors.toSet());
    return new ClusterView(run(viewer), nodes, links);
  }

  /**
   * The view of node 1 as the leader.
   *
   * @param others a letter for each node from 2 on: voter or learner, in capitals if it responds;
   *     or x for a voter that responds but has not confirmed the leader's log
   */
  static RaftView leading(String others) {
    List<FollowerStatus> followers = new ArrayList<>();
    for (int at = 0; at < others.length(); at++) {
      char one = others.charAt(at);
      followers.add(
          new FollowerStatus(
              new ReplicaId(at + 2, 1),
              Character.toLowerCase(one) != 'l',
              one == 'x' ? 0 : 7,
              one == 'x' || Character.isUpperCase(one),
              false,
              0));
    }
    return RaftView.of(
        new OrderingStatus(Role.LEADER, 1, new ReplicaId(1, 1), 7, 7, 7, 1, 1, followers),
        Views::address);
  }

  static RaftView following(int leader) {
    return new RaftView(Optional.of(address(leader)), List.of());
  }
}
