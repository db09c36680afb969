package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # node                           | leads | votes | leader | refusal   | lag   | not ready because
          a leader                         | true  | true  | true   |           |       |
          a leader that applies old terms  | true  | true  | true   | starting  | 0     | starting
          a leader with a full disk        | true  | true  | true   | disk full | 0     | disk full
          a follower                       | false | true  | true   | no_leader | 200   |
          a follower at the limit          | false | true  | true   | no_leader | 5000  |
          a follower that falls behind     | false | true  | true   | no_leader | 5001  | 5 s behind
          a restarted follower             | false | true  | true   | no_leader |       | catching up
          a follower that is cut off       | false | true  | false  | no_leader | 900   | leader is unknown
          a learner, even a current one    | false | false | true   | no_leader | 0     | no vote yet
          an empty folder, not yet invited | false | false | false  | starting  |       | node add
          """)
  void aNodeIsReadyOnceItVotesKnowsALeaderAndHasNearlyCaughtUp(
      String node,
      boolean leads,
      boolean votes,
      boolean leader,
      String refusal,
      Long lagMs,
      String because) {
    OptionalLong lag = lagMs == null ? OptionalLong.empty() : OptionalLong.of(lagMs);

    Optional<String> obstacle =
        new Readiness(leads, votes, leader, leader, Optional.ofNullable(refusal), lag).obstacle();

    if (because == null) {
      assertThat(obstacle).as(node).isEmpty();
    } else {
      assertThat(obstacle.orElseThrow()).as(node).contains(because);
    }
  }

  @Test
  void aFollowerThatHearsItsLeaderButCannotForwardIsNotReady() {
    assertThat(
            new Readiness(false, true, true, false, Optional.empty(), OptionalLong.of(0))
                .obstacle())
        .hasValue("this node cannot forward requests to the leader");
  }

  @Test
  void theLagCountsFromTheRequestOfABarrierNotFromItsCompletion() {
    AtomicLong now = new AtomicLong();
    List<CompletableFuture<Long>> barriers = new ArrayList<>();
    Supplier<CompletableFuture<Long>> barrier =
        () -> {
          barriers.add(new CompletableFuture<>());
          return barriers.get(barriers.size() - 1);
        };
    try (ReplicaLag lag = new ReplicaLag(barrier, now::get)) {
      lag.probe();
      now.set(TimeUnit.SECONDS.toNanos(60));
      lag.probe();
      assertThat(barriers).as("one barrier at a time").hasSize(1);
      assertThat(lag.ms()).isEmpty();

      barriers.get(0).complete(7L);
      assertThat(lag.ms()).as("after a minute of catching up").hasValue(60_000);

      lag.probe();
      barriers.get(1).completeExceptionally(new IllegalStateException("no leader"));
      assertThat(lag.ms()).as("a failed barrier proves nothing").hasValue(60_000);

      lag.probe();
      barriers.get(2).complete(9L);
      assertThat(lag.ms()).hasValue(0);
    }
  }
}
