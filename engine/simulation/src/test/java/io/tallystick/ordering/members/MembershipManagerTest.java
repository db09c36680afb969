package io.tallystick.ordering.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.simulation.DelegatingOrdering;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class MembershipManagerTest {
  private record Present(ReplicaId replica, boolean member, boolean complete)
      implements Announced {}

  private static final ReplicaId ONE = new ReplicaId(1, 10);
  private static final ReplicaId TWO = new ReplicaId(2, 10);

  private OrderingStatus status = OrderingStatus.OPENING;
  private Membership members = Membership.ofVoters(List.of(ONE, TWO));
  private final SortedSet<ReplicaId> left = new TreeSet<>();
  private final Set<ReplicaId> file = new HashSet<>();
  private final List<MembershipChange> changes = new ArrayList<>();

  private final Ordering ordering =
      new DelegatingOrdering(null) {
        @Override
        public Membership membership() {
          return members;
        }

        @Override
        public OrderingStatus status() {
          return status;
        }

        @Override
        public Membership membershipWithDepartures() {
          return new Membership(members.voters(), members.learners(), left);
        }

        @Override
        public CompletionStage<Long> change(MembershipChange change) {
          changes.add(change);
          return CompletableFuture.completedFuture(1L);
        }
      };

  /** Otherwise the next leader would consider it a listed but new node, and admit it again. */
  @Test
  void aLeaderThatRemovedItselfStillSaysThatItWasAMember() {
    MembershipManager manager =
        new MembershipManager(
            ONE,
            ordering,
            List.of(1, 2),
            new Invitations(),
            new Departures(file, file::addAll),
            false);
    assertThat(manager.isOrWasMember()).isTrue();
    members = members.without(ONE);
    assertThat(manager.isOrWasMember()).isTrue();
  }

  @Test
  void aNewReplicaSaysThatItIsNoMember() {
    assertThat(
            new MembershipManager(
                    new ReplicaId(3, 1),
                    ordering,
                    List.of(3),
                    new Invitations(),
                    new Departures(file, file::addAll),
                    false)
                .isOrWasMember())
        .isFalse();
  }

  /** It may be removed while its log is empty. Unless it is informed, it would run for ever. */
  @Test
  void whoeverHeardOfALeaderSaysThatItWasAMember() {
    MembershipManager manager =
        new MembershipManager(
            new ReplicaId(3, 1),
            ordering,
            List.of(3),
            new Invitations(),
            new Departures(file, file::addAll),
            false);
    status = new OrderingStatus(Role.FOLLOWER, 4, ONE, 0, 0, 0, 1, 0, List.of());
    assertThat(manager.isOrWasMember()).isTrue();
    status = OrderingStatus.OPENING;
    assertThat(manager.isOrWasMember()).isTrue();
  }

  @Test
  void aLogIsKeptIfItIsTheLastRecordOfAnAdmission() {
    ReplicaId three = new ReplicaId(3, 1);
    Membership silent = members;
    Membership listing = silent.withLearner(three);
    Membership recording = listing.without(three);
    assertThat(MembershipManager.mustKeepLog(three, ordering, silent)).as("new").isFalse();
    members = listing;
    assertThat(MembershipManager.mustKeepLog(three, ordering, silent)).as("named").isTrue();
    members = silent;
    status = new OrderingStatus(Role.FOLLOWER, 4, null, 9, 9, 9, 1, 9, List.of());
    assertThat(MembershipManager.mustKeepLog(three, ordering, silent)).as("has entries").isTrue();
    assertThat(MembershipManager.mustKeepLog(three, ordering, listing)).as("member").isFalse();
    assertThat(MembershipManager.mustKeepLog(three, ordering, recording)).as("stored").isFalse();
  }

  @Test
  void nobodyIsToldOfARemovalThatIsNotSettled() {
    List<Present> present = List.of(new Present(TWO, true, true));
    MembershipManager manager =
        new MembershipManager(
            ONE,
            ordering,
            List.of(1, 2),
            new Invitations(),
            new Departures(file, file::addAll),
            false);
    members = members.without(TWO);
    status = new OrderingStatus(Role.LEADER, 4, ONE, 8, 9, 9, 1, 9, List.of());
    assertThat(manager.removed(present)).isEmpty();
    status = new OrderingStatus(Role.LEADER, 4, ONE, 9, 9, 9, 1, 9, List.of());
    assertThat(manager.removed(present)).containsExactly(TWO);
  }

  /**
   * It may be removed before it learns that it was admitted, and its node may be in the next
   * leader's list.
   */
  @Test
  void whoeverWasRemovedUnawaresIsToldAndNotLetInAgain() {
    ReplicaId three = new ReplicaId(3, 1);
    MembershipManager manager =
        new MembershipManager(
            ONE,
            ordering,
            List.of(1, 2, 3),
            new Invitations(),
            new Departures(file, file::addAll),
            false);
    List<Present> present = List.of(new Present(three, false, true));
    left.add(three);
    manager.letIn(present);
    assertThat(changes).isEmpty();
    assertThat(manager.removed(present)).containsExactly(three);
    left.clear();
    manager.letIn(present);
    assertThat(changes)
        .containsExactly(new MembershipChange(MembershipChange.Step.ADD_LEARNER, three));
  }

  /** Seed 7120006446: the log that showed the removal was deleted before the restart. */
  @Test
  void aRemovalThatTheGroupCouldNotStoreSurvivesTheLogAndARestart() {
    ReplicaId three = new ReplicaId(3, 1);
    left.add(three);
    leaderOfThreeListedNodes().observeMembers();
    left.clear();

    MembershipManager restarted = leaderOfThreeListedNodes();
    List<Present> present = List.of(new Present(three, false, true));
    restarted.letIn(present);
    assertThat(changes).isEmpty();
    assertThat(restarted.removed(present)).containsExactly(three);

    ReplicaId withNewFolder = new ReplicaId(3, 2);
    restarted.letIn(List.of(new Present(withNewFolder, false, true)));
    assertThat(changes)
        .containsExactly(new MembershipChange(MembershipChange.Step.ADD_LEARNER, withNewFolder));
  }

  @Test
  void aRemovalThatWasLostWithItsLeaderDoesNotCount() {
    file.add(TWO);
    members = Membership.ofVoters(List.of(ONE)).withLearner(TWO);
    Departures departures = new Departures(file, file::addAll);
    assertThat(departures.hasLeft(TWO, members)).isFalse();
    assertThat(departures.hasLeft(TWO, Membership.ofVoters(List.of(ONE)))).isTrue();
  }

  private MembershipManager leaderOfThreeListedNodes() {
    return new MembershipManager(
        ONE,
        ordering,
        List.of(1, 2, 3),
        new Invitations(),
        new Departures(file, file::addAll),
        false);
  }
}
