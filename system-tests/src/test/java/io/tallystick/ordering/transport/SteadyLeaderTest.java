package io.tallystick.ordering.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.LeadershipListener;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas over real sockets keep their leader, whatever else the machine does. */
@Tag("cluster")
class SteadyLeaderTest {
  private static final List<ReplicaId> IDS =
      List.of(new ReplicaId(1, 1), new ReplicaId(2, 1), new ReplicaId(3, 1));

  private static final Membership THREE = Membership.ofVoters(IDS);
  private static final int MIB = 1 << 20;

  @TempDir Path folder;

  private SocketGroup group;
  private SocketNode leader;

  @BeforeEach
  void start() throws Exception {
    group = new SocketGroup(folder);
    leader = group.startSteady(IDS);
  }

  @AfterEach
  void stop() {
    group.close();
  }

  @Test
  void largeEntriesAreOrderedTheSameOnAllAndFollowersConfirmReads() throws Exception {
    group.propose(leader, 64, MIB);
    group.propose(leader, 4, 4 * MIB);
    group.propose(leader, 500, 200);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    for (SocketNode node : group.nodes.values()) {
      long settled = leader.ordering.status().commitIndex();
      assertThat(SocketGroup.get(node.ordering.readBarrier())).isGreaterThanOrEqualTo(settled);
      assertThat(node.ordering.status().leader()).isEqualTo(leader.id);
    }
    patiently()
        .untilAsserted(
            () ->
                assertThat(leader.ordering.status().followers())
                    .hasSize(2)
                    .allSatisfy(
                        follower -> {
                          assertThat(follower.active()).isTrue();
                          assertThat(follower.voter()).isTrue();
                          assertThat(follower.behind()).isFalse();
                          assertThat(follower.matchIndex())
                              .isEqualTo(leader.ordering.status().lastIndex());
                        }));
  }

  /**
   * Apply runs at a tenth of its speed because of a stall behind it, and does not delay the
   * ordering.
   */
  @Test
  void aConsumerThatHardlyMovesCausesNoElection() throws Exception {
    long term = leader.ordering.status().term();
    List<CommittedEntries> slow = new ArrayList<>();
    for (SocketNode node : group.nodes.values()) {
      slow.add(node.ordering.committed(0));
    }
    // More than all limits for bytes in memory together.
    for (int round = 0; round < 24; round++) {
      group.propose(leader, 8, MIB / 2);
      for (CommittedEntries entries : slow) {
        entries.take(0);
      }
    }
    for (SocketNode node : group.nodes.values()) {
      patiently().until(() -> leader.id.equals(node.ordering.status().leader()));
      assertThat(node.ordering.status().term()).isEqualTo(term);
    }
    slow.forEach(CommittedEntries::close);
    group.assertOneOrder(group.nodes.values(), group.proposed());
  }

  @Test
  void aFollowerThatTheLeadersLogNoLongerReachesIsToldAndGoesOnAfterWhatItInstalled()
      throws Exception {
    SocketNode lagging = group.followers(leader).get(0);
    group.propose(leader, 5, 1_000);
    assertThat(lagging.settled(0, 5)).hasSize(5);
    group.nodes.remove(lagging.id).close();
    group.propose(leader, 60, MIB);
    for (SocketNode node : group.nodes.values()) {
      node.settled(0, (int) group.proposed());
      node.ordering.cutBefore(60);
      patiently().until(() -> node.ordering.status().firstIndex() > 10);
    }

    SocketNode back = group.start(lagging.id, THREE);
    ConcurrentLinkedQueue<LogStart> offers = new ConcurrentLinkedQueue<>();
    ConcurrentLinkedQueue<ReplicaId> from = new ConcurrentLinkedQueue<>();
    back.ordering.onBehind(
        (sender, start) -> {
          from.add(sender);
          offers.add(start);
        });
    patiently().until(() -> !offers.isEmpty());
    SocketNode now = group.awaitLeader();
    assertThat(from.peek()).isEqualTo(now.id);
    LogStart offer = offers.peek();
    assertThat(offer.index()).isEqualTo(now.ordering.status().firstIndex() - 1);
    assertThat(offer.membership()).isEqualTo(THREE);
    patiently()
        .until(() -> now.ordering.status().followers().stream().anyMatch(FollowerStatus::behind));

    LogStart later = SocketGroup.get(now.ordering.logStart(offer.index() + 5));
    assertThat(later.index()).isEqualTo(offer.index() + 5);
    assertFails(now.ordering.installed(later), "ordering_leads");
    try (var open = back.ordering.committed(0)) {
      assertThat(open.isStopped()).isFalse();
      assertFails(back.ordering.installed(later), "ordering_consumer_open");
    }
    assertThat(SocketGroup.get(back.ordering.installed(later))).isEqualTo(later.index());
    assertThat(SocketGroup.get(back.ordering.installed(offer)))
        .as("an older start changes nothing, and the log does not reach back to it")
        .isEqualTo(later.index());
    group.propose(now, 3, 1_000);
    List<Long> rest = back.settledUntil(later.index(), group.proposed() - 1);
    assertThat(now.settledUntil(later.index(), group.proposed() - 1)).isEqualTo(rest);
    assertThat(rest)
        .startsWith(rest.get(0), rest.get(0) + 1)
        .endsWith(group.proposed() - 2, group.proposed() - 1);

    group.nodes.remove(back.id).close();
    SocketNode again = group.start(back.id, THREE);
    assertThat(again.ordering.status().firstIndex()).isEqualTo(later.index() + 1);
    assertThat(again.settledUntil(later.index(), group.proposed() - 1)).isEqualTo(rest);
    assertThat(offers).as("told once").hasSize(1);
  }

  /**
   * A node whose data folder is from an earlier epoch, or from another group with the same name.
   */
  @Test
  void aReplicaOfAnotherHistoryIsNotHeard() throws Exception {
    ReplicaId gone = group.followers(leader).get(0).id;
    group.nodes.remove(gone).close();
    SocketNode stranger =
        group.start(
            gone, THREE, SocketNode.settings(gone, THREE), "stranger", SocketNode.HISTORY + 1);
    try {
      group.propose(leader, 10, 1_000);
      group.assertOneOrder(group.nodes.values(), group.proposed());
      assertThatThrownBy(() -> SocketGroup.get(stranger.ordering.readBarrier()))
          .hasMessageContaining("no leader confirmed");
      assertThat(stranger.ordering.status().lastIndex()).isZero();
      assertThat(leader.leads()).isTrue();
    } finally {
      stranger.close();
    }
  }

  @Test
  void leadershipIsHandedOverAndProposalsGoOn() throws Exception {
    group.propose(leader, 10, 1_000);
    SocketNode target = group.followers(leader).get(1);
    ConcurrentLinkedQueue<ReplicaId> leaders = new ConcurrentLinkedQueue<>();
    group
        .followers(leader)
        .get(0)
        .ordering
        .listen(
            new LeadershipListener() {
              @Override
              public void onLeader(long term, long lastIndexBeforeTerm) {}

              @Override
              public void onFollower(long term) {}

              @Override
              public void onLeaderKnown(long term, ReplicaId known) {
                leaders.add(known == null ? new ReplicaId(99, 1) : known);
              }
            });
    SocketGroup.get(leader.ordering.transferLeadership(target.id));
    assertThat(leader.ordering.status().leader()).isEqualTo(target.id);
    patiently().until(target::leads);
    group.propose(target, 10, 1_000);
    group.assertOneOrder(group.nodes.values(), group.proposed());
    assertThat(leaders).startsWith(leader.id).endsWith(target.id);
    assertFails(leader.ordering.transferLeadership(target.id), "not_leader");
    assertFails(target.ordering.transferLeadership(new ReplicaId(4, 1)), "not_a_voter");
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(60));
  }

  private static void assertFails(CompletionStage<?> stage, String code) {
    assertThatThrownBy(() -> stage.toCompletableFuture().join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
