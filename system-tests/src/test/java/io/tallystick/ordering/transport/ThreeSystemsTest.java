package io.tallystick.ordering.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.MembershipChange.Step;
import io.tallystick.ordering.raft.ReplicaId;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas in separate actor systems, over real sockets. */
@Tag("elections")
@Tag("cluster")
class ThreeSystemsTest {
  private static final ReplicaId A = new ReplicaId(1, 1);
  private static final ReplicaId B = new ReplicaId(2, 1);
  private static final ReplicaId C = new ReplicaId(3, 1);
  private static final ReplicaId D = new ReplicaId(4, 1);
  private static final Membership THREE = Membership.ofVoters(List.of(A, B, C));
  private static final int MIB = 1 << 20;

  @TempDir Path folder;

  private SocketGroup group;

  @BeforeEach
  void startThree() throws Exception {
    group = new SocketGroup(folder);
    for (ReplicaId id : List.of(A, B, C)) {
      group.place(id);
    }
    for (ReplicaId id : List.of(A, B, C)) {
      group.start(id, THREE);
    }
  }

  @AfterEach
  void stopAll() {
    group.close();
  }

  @Test
  void whatWasSettledOutlivesTheLeaderWhichCatchesUpFromItsFiles() throws Exception {
    SocketNode first = group.awaitLeader();
    group.propose(first, 20, MIB / 4);
    assertThat(first.settled(0, 20)).hasSize(20);
    group.nodes.remove(first.id);
    first.terminate();

    SocketNode second = group.awaitLeader();
    assertThat(second.ordering.status().term()).isGreaterThan(first.ordering.status().term());
    group.propose(second, 40, MIB / 4);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    for (SocketNode node : group.nodes.values()) {
      assertThat(SocketGroup.get(node.ordering.readBarrier()))
          .isGreaterThanOrEqualTo(group.proposed());
    }
    group.start(first.id, THREE);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    group.propose(group.awaitLeader(), 5, 100);
    group.assertOneOrder(group.nodes.values(), group.proposed());
  }

  @Test
  void whatWasSettledIsThereAfterAllWereStoppedAtOnceAndStartedAgain() throws Exception {
    SocketNode leader = group.awaitLeader();
    group.propose(leader, 40, MIB / 4);
    assertThat(leader.settled(0, 40)).hasSize(40);
    long term = leader.ordering.status().term();
    List.copyOf(group.nodes.values()).parallelStream().forEach(SocketNode::terminate);
    group.nodes.clear();
    for (ReplicaId id : List.of(A, B, C)) {
      group.start(id, THREE);
    }
    SocketNode now = group.awaitLeader();
    assertThat(now.ordering.status().term()).isGreaterThan(term);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    group.propose(now, 5, 100);
    group.assertOneOrder(group.nodes.values(), group.proposed());
  }

  @Test
  void aFollowerAloneAnswersNoReadAndSaysThatItMayBeTriedAgain() throws Exception {
    SocketNode leader = group.awaitLeader();
    SocketNode alone = group.followers(leader).get(0);
    for (SocketNode node : List.copyOf(group.nodes.values())) {
      if (node != alone) {
        group.nodes.remove(node.id).close();
      }
    }
    assertThatThrownBy(() -> SocketGroup.get(alone.ordering.readBarrier()))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TallystickException.class,
            e -> {
              assertThat(e.code()).isEqualTo("read_not_confirmed");
              assertThat(e.retryAfterMs()).isPositive();
            });
  }

  @Test
  void aReplicaJoinsAsLearnerIsPromotedAndAnotherLeaves() throws Exception {
    SocketNode leader = group.awaitLeader();
    group.propose(leader, 30, MIB / 8);
    group.place(D);
    assertFails(
        group.followers(leader).get(0).ordering.change(new MembershipChange(Step.ADD_LEARNER, D)),
        "not_leader");
    long added = SocketGroup.get(leader.ordering.change(new MembershipChange(Step.ADD_LEARNER, D)));
    assertThat(leader.ordering.status().commitIndex()).isGreaterThanOrEqualTo(added);
    assertThat(leader.ordering.membership()).isEqualTo(THREE.withLearner(D));
    SocketNode fourth = group.start(D, THREE.withLearner(D));
    assertThat(fourth.settled(0, 30)).hasSize(30);
    await()
        .until(
            () ->
                leader.ordering.status().followers().stream()
                    .filter(follower -> follower.replica().equals(D))
                    .mapToLong(FollowerStatus::matchIndex)
                    .allMatch(match -> match == leader.ordering.status().lastIndex()));
    SocketGroup.get(leader.ordering.change(new MembershipChange(Step.PROMOTE, D)));
    ReplicaId leaving =
        group.followers(leader).get(0).id.equals(D) ? B : group.followers(leader).get(0).id;
    SocketGroup.get(leader.ordering.change(new MembershipChange(Step.REMOVE, leaving)));
    group.nodes.remove(leaving).close();
    group.propose(leader, 10, 1_000);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    await().until(() -> fourth.ordering.membership().equals(leader.ordering.membership()));
    assertThat(fourth.ordering.membership().voters()).contains(D).doesNotContain(leaving);
    assertFails(
        leader.ordering.change(new MembershipChange(Step.PROMOTE, D)), "membership_not_possible");

    group.nodes.remove(leader.id);
    leader.close();
    SocketNode after = group.awaitLeader();
    group.propose(after, 5, 1_000);
    group.assertOneOrder(group.nodes.values(), group.proposed());
  }

  private static void assertFails(CompletionStage<?> stage, String code) {
    assertThatThrownBy(() -> stage.toCompletableFuture().join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
