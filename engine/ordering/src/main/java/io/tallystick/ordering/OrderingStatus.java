package io.tallystick.ordering;

import static java.util.stream.Collectors.toSet;

import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

  /**
   * The nodes that have confirmed this leader's log, and so share its history.
   *
   * @return empty unless this replica leads, and their voters are a majority together with it
   */
  public Optional<Set<Integer>> followingNodes() {
    List<FollowerStatus> following =
        followers.stream().filter(follower -> follower.matchIndex() > 0).toList();
    return role == Role.LEADER && 2 * voters(following) >= voters(followers)
        ? Optional.of(following.stream().map(one -> one.replica().node()).collect(toSet()))
        : Optional.empty();
  }

  private static long voters(List<FollowerStatus> followers) {
    return followers.stream().filter(FollowerStatus::voter).count();
  }
}
