package io.tallystick.cluster.membership;

import akka.actor.Address;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What this node's replica knows of the others.
 *
 * @param leader empty while unknown
 * @param followers on the leader, the other replicas in the order of their ids; otherwise empty
 */
public record RaftView(Optional<Address> leader, List<Follower> followers) {
  /**
   * @param responds whether it has confirmed this leader's log, and so shares its history, and has
   *     responded within an election timeout
   */
  public record Follower(Optional<Address> address, boolean votes, boolean responds) {}

  public static RaftView of(OrderingStatus status, PeerAddresses addresses) {
    return new RaftView(
        Optional.ofNullable(status.leader()).map(leader -> addresses.addressOf(leader.node())),
        status.followers().stream()
            .map(
                follower ->
                    new Follower(
                        Optional.ofNullable(addresses.addressOf(follower.replica().node())),
                        follower.voter(),
                        follower.active() && follower.matchIndex() > 0))
            .toList());
  }

  boolean isLedBy(Address node) {
    return leader.equals(Optional.of(node));
  }

  List<Address> responding() {
    return followers.stream()
        .filter(Follower::responds)
        .flatMap(follower -> follower.address().stream())
        .toList();
  }

  /** On the leader: whether it and the responding voters are a majority. */
  boolean hasMajority() {
    return isMajority(follower -> true);
  }

  boolean hasMajorityWithout(Address node) {
    return isMajority(follower -> !follower.address().equals(Optional.of(node)));
  }

  private boolean isMajority(Predicate<Follower> counted) {
    List<Follower> voters = followers.stream().filter(Follower::votes).toList();
    return 2 * voters.stream().filter(Follower::responds).filter(counted).count() >= voters.size();
  }
}
