package io.tallystick.ordering;

import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import java.util.List;

/**
 * A recent status of a replica.
 *
 * @param leader the term's leader; null while unknown
 * @param commitIndex last settled index
 * @param lastIndex newest entry of the log
 * @param durableIndex last index fsynced on this replica
 * @param firstIndex oldest entry of the log
 * @param membershipIndex log entry of the members in force, or a later one; increases with every
 *     membership change
 * @param followers on the leader, its view of the other members, ordered by id; otherwise empty
 */
public record OrderingStatus(
    Role role,
    long term,
    ReplicaId leader,
    long commitIndex,
    long lastIndex,
    long durableIndex,
    long firstIndex,
    long membershipIndex,
    List<FollowerStatus> followers) {
  /** The status before the log is open. */
  public static final OrderingStatus OPENING =
      new OrderingStatus(Role.FOLLOWER, 0, null, 0, 0, 0, 1, 0, List.of());
}
