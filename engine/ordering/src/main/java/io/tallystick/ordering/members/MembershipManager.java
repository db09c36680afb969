package io.tallystick.ordering.members;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the group's membership. On the leader, it changes the members one step at a time, for
 * nodes that return empty, join, or are removed by an operator. Its owner supplies the
 * announcements of replicas and triggers each check. Thread-safe.
 */
public final class MembershipManager {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipManager.class);

  private final ReplicaId self;
  private final Ordering ordering;
  private final Set<Integer> listed = ConcurrentHashMap.newKeySet();
  private final Invitations invitations;
  private final Departures departures;
  private final AtomicBoolean changing = new AtomicBoolean();
  private volatile boolean belonged;

  /**
   * @param ordering of this replica
   * @param listed nodes that may join without an invitation
   * @param invitations operators' invitations for other nodes; updated by all nodes in contact with
   *     the leader
   * @param belonged whether this replica is known to have been a member
   */
  public MembershipManager(
      ReplicaId self,
      Ordering ordering,
      Collection<Integer> listed,
      Invitations invitations,
      Departures departures,
      boolean belonged) {
    this.self = self;
    this.ordering = ordering;
    this.listed.addAll(listed);
    this.invitations = invitations;
    this.departures = departures;
    this.belonged = belonged;
  }

  /**
   * Whether this replica is or was a member; announced as {@link Announced#member}. Once true, it
   * stays true, so that a leader that removed itself, and a replica updated after its removal, are
   * not mistaken for new nodes.
   */
  public boolean isOrWasMember() {
    belonged = belonged || belongs(self, ordering.membership(), ordering.status());
    return belonged;
  }

  /** Whether a replica is or was a member: leaders send messages and entries only to members. */
  public static boolean belongs(ReplicaId self, Membership members, OrderingStatus status) {
    return status.leader() != null || logShowsAdmission(self, members, status);
  }

  private static boolean logShowsAdmission(
      ReplicaId self, Membership members, OrderingStatus status) {
    return members.contains(self) || status.lastIndex() >= status.firstIndex();
  }

  /**
   * Whether a replica that lacks history must decline a leader's offer and keep its log. Where the
   * group could not store a removal, that log may be the last record of it: with an empty one the
   * replica would announce itself as new after a restart. It keeps announcing itself as a member
   * instead, and the leader tells it to stop, or repeats the offer if it is one after all.
   *
   * @param offered the members with which the new log would start
   */
  public static boolean mustKeepLog(ReplicaId self, Ordering ordering, Membership offered) {
    return !offered.contains(self)
        && !offered.hasLeft(self)
        && logShowsAdmission(self, ordering.membership(), ordering.status());
  }

  /**
   * Removes invitations of nodes that have become members, and records departures. Called
   * periodically on every replica.
   */
  public void observeMembers() {
    Membership members = ordering.membership();
    invitations.come(members);
    departures.record(members, ordering.membershipWithDepartures().departed());
  }

  private boolean hasLeft(ReplicaId replica) {
    Membership members = ordering.membershipWithDepartures();
    return members.hasLeft(replica) || departures.hasLeft(replica, members);
  }

  /**
   * On the leader: replicas that consider themselves members but are not, and must be informed.
   * Empty while a change is unsettled: a voter that stopped because of a change that is then lost
   * would be missing.
   */
  public List<ReplicaId> removed(Collection<? extends Announced> present) {
    Membership members = ordering.membership();
    OrderingStatus status = ordering.status();
    if (status.membershipIndex() > status.commitIndex()) {
      return List.of();
    }
    return present.stream()
        .filter(one -> one.member() || hasLeft(one.replica()))
        .map(Announced::replica)
        .filter(replica -> !members.contains(replica))
        .toList();
  }

  /**
   * On the leader: starts the next change required for recently announced replicas. A replica
   * removed before it learned of its membership considers itself new; the log knows better.
   */
  public void letIn(Collection<? extends Announced> present) {
    Optional<MembershipChange> change =
        JoinStep.next(
            ordering.membership(),
            present.stream().filter(one -> !hasLeft(one.replica())).toList(),
            node -> listed.contains(node) || invitations.hold(node),
            this::isActive);
    if (change.isPresent() && changing.compareAndSet(false, true)) {
      if (change.get().step() == MembershipChange.Step.REMOVE) {
        // It has lost its folder and returns, possibly under another leader.
        invitations.add(change.get().replica().node());
      }
      begin(change.get()).whenComplete((done, problem) -> changing.set(false));
    }
  }

  /** On the leader: whether a member responds; true for the leader itself. */
  public boolean isActive(ReplicaId replica) {
    OrderingStatus status = ordering.status();
    return replica.equals(self)
        || status.followers().stream()
            .filter(FollowerStatus::active)
            .anyMatch(follower -> follower.replica().equals(replica));
  }

  private CompletionStage<Long> begin(MembershipChange change) {
    return ordering
        .change(change)
        .whenComplete(
            (index, problem) -> {
              if (problem == null) {
                LOG.info(
                    "members changed: {} {} (entry {})", change.step(), change.replica(), index);
              } else {
                LOG.debug("members not changed: {} {}", change.step(), change.replica(), problem);
              }
            });
  }

  /** On the leader: allows a node to join. */
  public void invite(int node) {
    invitations.add(node);
  }

  /**
   * On the leader: removes a member.
   *
   * @return completes once it is settled; fails as {@link Ordering#change}
   * @throws TallystickException NOT_FOUND ({@code node_not_found}), or as {@link
   *     MemberChecks#removal}
   */
  public CompletionStage<Void> remove(int node) {
    ReplicaId member = member(node);
    MemberChecks.removal(ordering.membership(), member, this::isActive);
    listed.remove(node);
    invitations.remove(node);
    return begin(new MembershipChange(MembershipChange.Step.REMOVE, member))
        .thenApply(index -> null);
  }

  /**
   * On the leader: hands over leadership to a member.
   *
   * @return as {@link Ordering#transferLeadership}
   * @throws TallystickException NOT_FOUND ({@code node_not_found})
   */
  public CompletionStage<Void> lead(int node) {
    return ordering.transferLeadership(member(node));
  }

  private ReplicaId member(int node) {
    return ordering.membership().all().stream()
        .filter(member -> member.node() == node)
        .findAny()
        .orElseThrow(() -> unknown(node));
  }

  private static TallystickException unknown(int node) {
    return OrderingError.NODE_NOT_FOUND.field(
        "node", Integer.toString(node), TallystickException.NO_ROW, "is not a member of the group");
  }
}
