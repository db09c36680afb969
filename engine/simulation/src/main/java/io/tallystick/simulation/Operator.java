package io.tallystick.simulation;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.simulation.check.Members;
import io.tallystick.simulation.node.SimulatedNode;
import io.tallystick.simulation.world.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Changes the members with the commands of a node: {@code node add}, {@code node remove} and {@code
 * cluster transfer-leadership}. Removes one replica at a time: removing the data of two at once
 * would lose settled batches.
 */
final class Operator {
  /** Interval after which a node that has not joined yet is added again. */
  private static final long AGAIN_NANOS = 300_000_000;

  private final Schedule schedule;
  private final SplittableRandom random;
  private final List<SimulatedNode> nodes;
  private final Members members;
  private final Set<ReplicaId> wanted = new TreeSet<>();

  Operator(Schedule schedule, SplittableRandom random, List<SimulatedNode> nodes, Members members) {
    this.schedule = schedule;
    this.random = random;
    this.nodes = nodes;
    this.members = members;
  }

  void start() {
    schedule.in(AGAIN_NANOS, this::invite);
  }

  /** Repeats invitations, since they are lost with the leader that received them. */
  private void invite() {
    wanted.removeIf(replica -> members.newest().contains(replica));
    for (ReplicaId replica : wanted) {
      leader().ifPresent(leader -> leader.act(desk -> desk.invite(replica.node())));
    }
    schedule.in(AGAIN_NANOS, this::invite);
  }

  /**
   * The restart that docs/operate/cluster.md requires after a large correction of a majority's
   * clocks. A sole voter is such a majority.
   */
  void acceptCorrectedClocks(Set<SimulatedNode> corrected) {
    List<SimulatedNode> voters = members.newest().voters().stream().map(this::nodeOf).toList();
    List<SimulatedNode> wrong = voters.stream().filter(corrected::contains).toList();
    if (wrong.size() > voters.size() / 2) {
      wrong.stream().filter(SimulatedNode::isUp).forEach(node -> node.kill("clock corrected"));
    }
  }

  /** Whether a replica should join but has not yet. */
  boolean wants(ReplicaId replica) {
    return wanted.contains(replica);
  }

  private Optional<SimulatedNode> leader() {
    return nodes.stream().filter(SimulatedNode::leads).findFirst();
  }

  /** Gives a node outside the group an empty folder and lets it join. */
  boolean add() {
    Optional<SimulatedNode> joining =
        nodes.stream().filter(node -> node.isOutside() && !node.isUp()).findFirst();
    joining.ifPresent(
        node -> {
          begin(node);
          node.start();
        });
    return joining.isPresent();
  }

  /** Removes any member; the leader as often as all others together. */
  boolean remove() {
    Optional<SimulatedNode> leader = leader().filter(this::isIntact);
    if (leader.isEmpty()) {
      return false;
    }
    int leaving =
        random.nextBoolean()
            ? leader.get().replicaId().node()
            : anyOf(leader.get().replica().membership());
    wanted.removeIf(replica -> replica.node() == leaving);
    return leader.get().act(desk -> desk.remove(leaving));
  }

  private int anyOf(Membership now) {
    List<ReplicaId> all = List.copyOf(now.all());
    return all.get(random.nextInt(all.size())).node();
  }

  /** Transfers leadership to any member. */
  boolean transfer() {
    return leader()
        .map(leader -> leader.act(desk -> desk.lead(anyOf(leader.replica().membership()))))
        .orElse(false);
  }

  /**
   * Deletes a member's folder if the group can tolerate it: all others are running, agree on the
   * members, and form a majority. The node restarts with an empty folder.
   */
  boolean loseFolder(SimulatedNode node) {
    Optional<SimulatedNode> leader = leader().filter(this::isIntact);
    if (leader.isEmpty() || !node.isUp()) {
      return false;
    }
    Membership now = leader.get().replica().membership();
    boolean bearable =
        now.isVoter(node.replicaId())
            && now.learners().isEmpty()
            && now.voters().size() > 2
            && now.all().stream().map(this::nodeOf).allMatch(each -> agrees(each, now));
    if (bearable) {
      node.kill("folder lost");
      begin(node);
    }
    return bearable;
  }

  private void begin(SimulatedNode node) {
    node.anew();
    wanted.add(node.replicaId());
  }

  private boolean agrees(SimulatedNode node, Membership now) {
    return node.isUp()
        && node.replica().membership().equals(now)
        && node.replica().status().membershipIndex() <= node.replica().status().commitIndex();
  }

  private SimulatedNode nodeOf(ReplicaId replica) {
    return nodes.get(replica.node() - 1);
  }

  /** Whether every member known to this leader still has its data. */
  private boolean isIntact(SimulatedNode leader) {
    return leader.replica().membership().all().stream()
        .allMatch(
            member -> nodeOf(member).replicaId().equals(member) && !nodeOf(member).isOutside());
  }
}
