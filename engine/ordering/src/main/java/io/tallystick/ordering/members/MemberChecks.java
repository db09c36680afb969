package io.tallystick.ordering.members;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks on the leader whether a membership change requested by an operator is possible. Pure. */
public final class MemberChecks {
  private MemberChecks() {}

  /**
   * Checks a removal: without a majority among the remaining members it could neither be settled
   * nor undone, and no node could lead.
   *
   * @param members currently in force
   * @param active whether a member responds; true for the leader itself
   * @throws TallystickException UNPROCESSABLE, {@code membership_not_possible}, with the
   *     unavailable nodes
   */
  public static void removal(Membership members, ReplicaId leaving, Predicate<ReplicaId> active) {
    if (JoinStep.canLeave(members, leaving, active)) {
      return;
    }
    List<ReplicaId> away =
        members.voters().stream()
            .filter(voter -> !voter.equals(leaving) && !active.test(voter))
            .toList();
    throw OrderingError.MEMBERSHIP_NOT_POSSIBLE.field(
        "node",
        Integer.toString(leaving.node()),
        TallystickException.NO_ROW,
        away.isEmpty()
            ? "cannot be removed: no other node has a vote; add one first"
            : "cannot be removed now: the remaining nodes would have no majority while "
                + (away.size() == 1
                    ? names(away) + " does not respond; bring it back, or remove it first"
                    : names(away) + " do not respond; bring them back, or remove those first"));
  }

  /**
   * Checks the address of a node that joins, or of a member that has moved: the leader would lose
   * contact with a healthy member at a wrong address, and two nodes cannot share one.
   *
   * @param node the node with the new address
   * @param address {@code HOST:PORT}, in the format of {@code addressOf}
   * @param addressOf a member's known address; empty if unknown
   * @param active whether a member responds; true for the leader itself
   * @throws TallystickException UNPROCESSABLE: {@code address_in_use} if another member has it,
   *     {@code node_address_differs} if the node responds at a different one
   */
  public static void address(
      Membership members,
      int node,
      String address,
      IntFunction<String> addressOf,
      Predicate<ReplicaId> active) {
    for (ReplicaId member : members.all()) {
      String known = addressOf.apply(member.node());
      boolean there = known.equalsIgnoreCase(address);
      if (there && member.node() != node) {
        throw refused(
            OrderingError.ADDRESS_IN_USE,
            address,
            "is the address of node "
                + member.node()
                + ", a member; use another one, or remove that node first");
      }
      if (!there && member.node() == node && active.test(member)) {
        throw refused(
            OrderingError.NODE_ADDRESS_DIFFERS,
            address,
            "must be " + known + ": node " + node + " is a member and responds there");
      }
    }
  }

  private static TallystickException refused(ErrorCode code, String address, String rule) {
    return code.field("address", address, TallystickException.NO_ROW, rule);
  }

  private static String names(List<ReplicaId> replicas) {
    return replicas.stream()
        .map(replica -> "node " + replica.node())
        .collect(Collectors.joining(" and "));
  }
}
