package io.tallystick.node.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The next step of a node without history, decided from the other nodes' responses. Pure.
 *
 * <p>An existing group is joined once it has a leader: a folder without one may belong to an epoch
 * that has ended. The first node of the list forms a new group only if every listed node is
 * reachable and empty, since an unreachable node may have a history.
 */
public sealed interface FormationStep {
  /** Join the existing group. */
  record Adopt(Founding founding) implements FormationStep {}

  /** Form a group with these members. */
  record Found(Membership members) implements FormationStep {}

  /**
   * Query again later.
   *
   * @param why message for the operator
   * @param silent the listed nodes that did not respond
   */
  record Wait(String why, SortedSet<Integer> silent) implements FormationStep {}

  /**
   * Decides the next step.
   *
   * @param self this node
   * @param joins whether it must not form a group itself
   * @param peers all nodes of the list, including this one
   * @param answers responses of the other nodes
   * @throws TallystickException UNPROCESSABLE ({@code peers_of_two_groups}) if they belong to
   *     different groups
   */
  static FormationStep of(
      ReplicaId self, boolean joins, Collection<Integer> peers, List<MemberMessage.IAm> answers) {
    SortedSet<Integer> silent = new TreeSet<>(peers);
    silent.remove(self.node());
    answers.forEach(answer -> silent.remove(answer.from()));
    requireOneGroup(answers);
    NewestEpoch newest = new NewestEpoch(answers);
    if (newest.hasConflict()) {
      return new Wait("waiting for one of two recoveries to stop: " + newest, silent);
    }
    if (newest.founding().isPresent()) {
      Founding founding = newest.founding().get();
      // A new group has no leader until its founding members have adopted it.
      return newest.hasLeader() || founding.members().contains(self)
          ? new Adopt(founding)
          : new Wait("waiting for a leader: " + newest, silent);
    }
    if (joins) {
      return new Wait("waiting for a member of the group to respond", silent);
    }
    if (!silent.isEmpty()) {
      return new Wait("waiting for the nodes " + silent, silent);
    }
    int first = new TreeSet<>(peers).first();
    if (self.node() != first) {
      return new Wait("waiting for node " + first + " to form the group", silent);
    }
    List<ReplicaId> members = new ArrayList<>(List.of(self));
    answers.forEach(answer -> members.add(answer.replica()));
    return new Found(Membership.ofVoters(members));
  }

  private static void requireOneGroup(List<MemberMessage.IAm> answers) {
    Map<UUID, List<Integer>> groups = new TreeMap<>();
    for (MemberMessage.IAm answer : answers) {
      answer
          .identity()
          .ifPresent(
              group ->
                  groups.computeIfAbsent(group.id(), id -> new ArrayList<>()).add(answer.from()));
    }
    if (groups.size() > 1) {
      throw NodeError.PEERS_OF_TWO_GROUPS.error(
          "the listed nodes belong to different groups: "
              + groups
              + " (group id: nodes); correct the list of peers, or the --data of the wrong nodes");
    }
  }
}
