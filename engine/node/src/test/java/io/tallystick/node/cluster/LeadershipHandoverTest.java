package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The target of a leader that is unfit to lead, and how often it tries to hand over. */
class LeadershipHandoverTest {
  private static final ReplicaId TWO = new ReplicaId(2, 20);
  private static final ReplicaId THREE = new ReplicaId(3, 30);

  private final LeadershipHandover handover = new LeadershipHandover();
  private long now;

  private static FollowerStatus follower(ReplicaId replica, long match) {
    return new FollowerStatus(replica, true, match, true, false, 0);
  }

  private static MemberMessage.Hello hello(ReplicaId replica, boolean fit) {
    return new MemberMessage.Hello(replica.node(), replica, "h:1", "", true, true, fit);
  }

  private Optional<ReplicaId> next(List<FollowerStatus> followers, MemberMessage.Hello... present) {
    return handover.next(followers, List.of(present), now);
  }

  private boolean tries() {
    return next(List.of(follower(TWO, 7)), hello(TWO, true)).isPresent();
  }

  private void pass(long ms) {
    now += TimeUnit.MILLISECONDS.toNanos(ms);
  }

  @Test
  void theFitVoterThatIsFurthestIsAsked() {
    List<FollowerStatus> both = List.of(follower(TWO, 7), follower(THREE, 9));
    assertThat(next(both, hello(TWO, true), hello(THREE, true))).contains(THREE);
    handover.fit();
    assertThat(next(both, hello(TWO, true), hello(THREE, false))).contains(TWO);
  }

  @Test
  void nobodyIsAskedWhoIsUnfitSilentBehindOrALearner() {
    assertThat(next(List.of(follower(TWO, 7)), hello(TWO, false))).isEmpty();
    assertThat(next(List.of(follower(TWO, 7)))).as("it announced nothing").isEmpty();
    assertThat(next(List.of(new FollowerStatus(TWO, true, 7, false, false, 0)), hello(TWO, true)))
        .isEmpty();
    assertThat(next(List.of(new FollowerStatus(TWO, true, 7, true, true, 0)), hello(TWO, true)))
        .isEmpty();
    assertThat(next(List.of(new FollowerStatus(TWO, false, 7, true, false, 0)), hello(TWO, true)))
        .isEmpty();
  }

  @Test
  void triesBecomeRareUntilItIsFitAgain() {
    assertThat(tries()).isTrue();
    long pause = LeadershipHandover.PAUSE_MS;
    while (pause < LeadershipHandover.PAUSE_MS_MAX) {
      pass(pause - 1);
      assertThat(tries()).as("before %s ms", pause).isFalse();
      pass(1);
      assertThat(tries()).as("after %s ms", pause).isTrue();
      pause *= 2;
    }
    pass(LeadershipHandover.PAUSE_MS_MAX - 1);
    assertThat(tries()).isFalse();
    handover.fit();
    assertThat(tries()).isTrue();
    pass(LeadershipHandover.PAUSE_MS);
    assertThat(tries()).isTrue();
  }
}
