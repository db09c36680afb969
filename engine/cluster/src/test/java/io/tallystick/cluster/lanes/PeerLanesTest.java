package io.tallystick.cluster.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.TransitTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerLanesTest {
  private final PeerLanes lanes = new PeerLanes(4);

  /** Returns the rounds, from 1, that ended in a reconnect. */
  private List<Integer> reconnects(int rounds, Set<Lane> dead, IntConsumer eachRound) {
    List<Integer> found = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      if (lanes.nextRound()) {
        found.add(round);
      }
      Stream.of(Lane.values()).filter(lane -> !dead.contains(lane)).forEach(lanes::heard);
      eachRound.accept(round);
    }
    return found;
  }

  @ParameterizedTest
  @CsvSource({"CONTROL, '[6, 18, 42, 66]'", "ORDINARY, '[6, 18, 42, 66]'", "LARGE, '[10, 30, 70]'"})
  void aDeadLaneIsReconnectedAtGrowingIntervalsUntilItHasWorkedForAWhile(Lane lane, String rounds) {
    for (int outage = 0; outage < 2; outage++) {
      assertThat(reconnects(80, Set.of(lane), round -> {})).hasToString(rounds);
      assertThat(lanes.silent()).containsExactly(lane);
      assertThat(reconnects(30, Set.of(), round -> {})).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"128, 10", "1000000, 18", "4194304, 43", "64000000, 44"})
  void aLargeMessageHasTimeForASlowLinkButADeadLaneIsReplacedWithinHalfAMinute(
      long bytes, int round) {
    lanes.carries(new LaneWork(0, TransitTime.ms(bytes)));
    assertThat(reconnects(60, Set.of(Lane.LARGE), each -> lanes.carries(LaneWork.NONE)))
        .startsWith(round);
  }

  @Test
  void aLaneWhoseProbesWaitBehindConfirmedWorkIsNotDead() {
    assertThat(
            reconnects(
                1_000, Set.of(Lane.LARGE), round -> lanes.carries(new LaneWork(round / 9, 0))))
        .isEmpty();
  }

  @Test
  void aNewPeerIsNeitherSilentNorConfirmed() {
    assertThat(lanes.silent()).isEmpty();
    assertThat(lanes.isConfirmed()).isFalse();
    Stream.of(Lane.values()).forEach(lanes::heard);
    assertThat(lanes.isConfirmed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rounds of a late response | punctual rounds since | silent rounds until a reconnect
          2                           | 1                     | 6
          3                           | 1                     | 8
          5                           | 1                     | 12
          5                           | 30                    | 6
          """)
  void aPeerThatRespondsLateKeepsItsConnectionsLonger(int late, int punctual, int reconnect) {
    reconnects(1, Set.of(), round -> {});
    assertThat(reconnects(late - 1, Set.of(Lane.ORDINARY), round -> {})).isEmpty();
    assertThat(reconnects(punctual, Set.of(), round -> {})).isEmpty();

    assertThat(reconnects(20, Set.of(Lane.ORDINARY), round -> {})).startsWith(reconnect);
  }
}
