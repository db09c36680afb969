package io.tallystick.ordering.raft;

import static io.tallystick.ordering.raft.TestReplica.A;
import static io.tallystick.ordering.raft.TestReplica.B;
import static io.tallystick.ordering.raft.TestReplica.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The configured timeouts are 500 to 1,000 ms, and a heartbeat is due every 100 ms. */
final class RaftSlownessTest {

  private static final int TICK_MS = 10;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # leader              | gap, ms | lost | punctual since, ms | election from | to
          punctual              | 100     | 0    | 0                  | 500           | 1000
          slightly late         | 350     | 0    | 0                  | 500           | 1000
          late                  | 700     | 0    | 0                  | 1200          | 2400
          very late             | 3500    | 0    | 9000               | 2000          | 4000
          late, but long ago    | 3500    | 0    | 20000              | 500           | 1000
          silent for a while    | 3500    | 34   | 0                  | 500           | 1000
          back after an outage  | 12000   | 0    | 0                  | 500           | 1000
          """)
  void aFollowerWaitsLongerOnlyForALateLeader(
      String name, int gapMs, int lost, int punctualMs, int fromMs, int toMs) {
    TestReplica follower = TestReplica.ofThree(1);
    follower.step(new RaftMessage.Heartbeat(B, A, 1, 0, 5));
    follower.passMs(gapMs);
    long round = 6L + lost;
    follower.step(new RaftMessage.Heartbeat(B, A, 1, 0, round));
    for (int ms = 0; ms < punctualMs; ms += 100) {
      follower.passMs(100);
      follower.step(new RaftMessage.Heartbeat(B, A, 1, 0, ++round));
    }

    int waitedMs = 0;
    for (; follower.core.role() == Role.FOLLOWER; waitedMs += TICK_MS) {
      follower.passMs(TICK_MS);
    }
    assertThat(waitedMs).as(name).isBetween(fromMs, toMs);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 600, 900})
  void aGroupWhoseMessagesAreAllLateElectsALeaderAndKeepsIt(int delayMs) {
    List<TestReplica> group =
        Stream.of(A, B, C)
            .map(id -> new TestReplica(id, TestReplica.THREE, HardState.EMPTY, new MemoryLog()))
            .toList();
    Deque<List<RaftMessage>> inTransit =
        new ArrayDeque<>(Collections.nCopies(delayMs / TICK_MS, List.of()));
    for (int ms = 0; ms < 300_000; ms += TICK_MS) {
      inTransit.remove().forEach(message -> group.get(message.to().node() - 1).step(message));
      List<RaftMessage> sent = new ArrayList<>();
      for (TestReplica replica : group) {
        replica.passMs(TICK_MS);
        replica.persist();
        sent.addAll(replica.take(RaftMessage.class));
      }
      inTransit.add(sent);
    }

    assertThat(group).extracting(replica -> replica.core.role()).containsOnlyOnce(Role.LEADER);
    assertThat(group.get(0).core.term()).isLessThan(6);
    assertThat(group.get(0).committedTo).isPositive();
  }
}
