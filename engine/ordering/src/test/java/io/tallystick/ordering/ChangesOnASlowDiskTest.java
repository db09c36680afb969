package io.tallystick.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.log.LogOwner;
import io.tallystick.ordering.log.LogSettings;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.log.LogWriter;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.MembershipChange.Step;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.ordering.simulation.SimulatedFiles;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A leader with a slower disk than the other replicas, which commit without it. */
class ChangesOnASlowDiskTest {
  private static final int ENTRY_BYTES_MAX = 8 << 10;
  private static final ReplicaId SELF = new ReplicaId(1, 1);
  private static final ReplicaId TWO = new ReplicaId(2, 1);
  private static final ReplicaId THREE = new ReplicaId(3, 1);
  private static final ReplicaId FOUR = new ReplicaId(4, 1);

  private final OrderingSettings settings =
      new OrderingSettings(
          new LogOwner("slow", SELF),
          Membership.ofVoters(List.of(SELF, TWO, THREE)),
          RaftTestSettings.small(ENTRY_BYTES_MAX),
          new LogSettings(256 << 10, ENTRY_BYTES_MAX, 16 << 10, 0),
          1 << 20,
          1_000,
          1_000);
  private final LogStore store =
      LogStore.open(
          new SimulatedFiles(),
          settings.log(),
          settings.owner(),
          settings.initialMembers(),
          Runnable::run);
  private final SteppedReplica replica =
      new SteppedReplica(
          settings, store, new Silence(), Runnable::run, new Disk(), new SplittableRandom(1));

  @Test
  void whoChangedTheMembersIsAnsweredThoughAnotherChangeIsAskedForMeanwhile() {
    lead();
    CompletableFuture<Long> added = change(Step.ADD_LEARNER, FOUR);
    othersHold(2);
    assertThat(replica.status().commitIndex()).isEqualTo(2);
    assertThat(added).as("it waits for the leader's own disk").isNotDone();
    CompletableFuture<Long> removed = change(Step.REMOVE, THREE);
    force();
    assertThat(added).isCompletedWithValue(2L);
    assertThat(removed).isNotDone();
    othersHold(3);
    assertThat(removed).isCompletedWithValue(3L);
  }

  @Test
  void aLeaderThatRemovesItselfConfirmsOnceTheOthersHaveCommitted() {
    lead();
    CompletableFuture<Long> removed = change(Step.REMOVE, SELF);
    othersHold(2);
    assertThat(replica.status().role()).isNotEqualTo(Role.LEADER);
    assertThat(replica.status().durableIndex()).isEqualTo(1);
    assertThat(removed).isCompletedWithValue(2L);
  }

  @Test
  void aChangeThatIsNotCommittedWhenTheLeaderIsDeposedHasAnUnknownOutcome() {
    lead();
    CompletableFuture<Long> removed = change(Step.REMOVE, SELF);
    replica.received(new RaftMessage.AppendAccepted(TWO, SELF, 1, 2));
    replica.received(new RaftMessage.VoteReply(THREE, SELF, 2, false));
    assertThat(removed)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("lost leadership");
  }

  @Test
  void aLeadersOwnPausesAreNoSilenceOfItsFollowers() {
    lead();
    replica.tick(14_000_000_000L);
    replica.tick(26_000_000_000L);

    assertThat(replica.status().role()).isEqualTo(Role.LEADER);
  }

  private void lead() {
    replica.start(1);
    for (long ms = 50; ms <= 2_000; ms += 50) {
      replica.tick(ms * 1_000_000);
    }
    replica.received(new RaftMessage.PreVoteReply(TWO, SELF, 1, true));
    force();
    replica.received(new RaftMessage.VoteReply(TWO, SELF, 1, true));
    force();
    othersHold(1);
  }

  private void othersHold(long index) {
    replica.received(new RaftMessage.AppendAccepted(TWO, SELF, 1, index));
    replica.received(new RaftMessage.AppendAccepted(THREE, SELF, 1, index));
  }

  private CompletableFuture<Long> change(Step step, ReplicaId id) {
    return replica.change(new MembershipChange(step, id)).toCompletableFuture();
  }

  private void force() {
    while (store.writeGroup()) {
      replica.durable(store.forceGroup());
    }
  }

  /** Writes only when the test allows it. */
  private static final class Disk implements LogWriter {
    @Override
    public void start() {}

    @Override
    public void wake() {}

    @Override
    public boolean close(long timeoutMs) {
      return true;
    }
  }

  private static final class Silence implements RaftTransport {
    @Override
    public void start(RaftReceiver receiver) {}

    @Override
    public void send(RaftMessage message) {}

    @Override
    public void close() {}
  }
}
