package io.tallystick.cluster.membership;

import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.remote.UniqueAddress;
import io.tallystick.cluster.internals.ClusterInternals;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * The Akka cluster as one node sees it. A {@link UniqueAddress} names one run of a node's actor
 * system.
 *
 * @param members oldest first; empty while the viewer is in no cluster
 */
public record ClusterView(UniqueAddress viewer, List<Node> members, Set<BrokenLink> brokenLinks) {
  /** Akka can complete a change of status only while no link between live members is broken. */
  enum Status {
    JOINING,
    UP,
    LEAVING,
    /** Down or exiting: it only awaits its removal, and its links no longer count. */
    GONE
  }

  record Node(UniqueAddress run, Status status) {}

  /** The observer gets no response to Akka's heartbeats from the subject. */
  record BrokenLink(UniqueAddress observer, UniqueAddress subject) {}

  static ClusterView of(Cluster cluster) {
    List<Node> members =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .sorted(Member.ageOrdering())
            .map(member -> new Node(run(member.uniqueAddress()), status(member.status())))
            .toList();
    Set<BrokenLink> broken = new HashSet<>();
    ClusterInternals.forEachBrokenLink(
        cluster, (observer, subject) -> broken.add(new BrokenLink(run(observer), run(subject))));
    return new ClusterView(run(cluster.selfUniqueAddress()), members, broken);
  }

  static UniqueAddress run(akka.cluster.UniqueAddress member) {
    return new UniqueAddress(member.address(), member.longUid());
  }

  private static Status status(MemberStatus status) {
    if (status.equals(MemberStatus.joining()) || status.equals(MemberStatus.weaklyUp())) {
      return Status.JOINING;
    }
    if (status.equals(MemberStatus.up())) {
      return Status.UP;
    }
    return status.equals(MemberStatus.leaving()) ? Status.LEAVING : Status.GONE;
  }

  boolean has(UniqueAddress run) {
    return members.stream().anyMatch(member -> member.run().equals(run));
  }

  boolean viewerIs(Status status) {
    return members.contains(new Node(viewer, status));
  }

  /** The members that are not gone, oldest first. */
  List<UniqueAddress> live() {
    return members.stream()
        .filter(member -> member.status() != Status.GONE)
        .map(Node::run)
        .toList();
  }

  /** Whether a join or a removal is under way. */
  boolean isChanging() {
    return members.stream().anyMatch(member -> member.status() != Status.UP);
  }
}
