package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.StageTimes;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A request begins at 0, has its body at 1, is admitted at 4, submitted at 6, and answered at 100.
 * It spends 10, 20, 30 and 4 in the leader's stages, which leaves 30 for its three ways.
 */
class RequestTimesTest {
  private static final long LEADER = 77;
  private static final long LEADER_AHEAD = 1_000_000;

  private final RequestTimes times = new RequestTimes(0);

  private Optional<long[]> stages(StageTimes engine) {
    times.bodyArrived(1);
    times.admitted(4);
    times.submitted(6);
    times.settled(engine);
    return times.stages(
        100,
        reading ->
            reading.clock() == LEADER
                ? OptionalLong.of(reading.nanos() - LEADER_AHEAD)
                : OptionalLong.empty());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "through an actor,                8,  95, 17,  8,  5",
    "straight to the leader,         25,  95,  0, 25,  5",
    "an estimate that is too long,   27,  95,  0, 25,  5",
    "one that is negative,           -2,  95, 25,  0,  5",
    "applied after the response,      8, 103, 22,  8,  0",
  })
  void theStagesAddUpToTheRequestWhateverTheEstimates(
      String name, long forwarded, long applied, long toActor, long toLeader, long response) {
    ClockReading appliedAt = new ClockReading(LEADER, applied + LEADER_AHEAD);
    long[] stages = stages(new StageTimes(forwarded, 10, 20, 30, 4, appliedAt)).orElseThrow();
    assertThat(stages)
        .containsExactly(3, 3, toActor, toLeader, 10, 20, 30, 4, response)
        .hasSameSizeAs(Stage.OF_REQUEST);
    assertThat(LongStream.of(stages).sum()).isEqualTo(100);
  }

  @Test
  void whatCannotBeKnownIsNotRecorded() {
    assertThat(stages(null)).as("an outcome that was looked up").isEmpty();
    assertThat(stages(new StageTimes(0, 1, 1, 1, 1, new ClockReading(5, 0))))
        .as("an unknown clock")
        .isEmpty();
    assertThat(stages(new StageTimes(0, 500, 1, 1, 1, new ClockReading(LEADER, LEADER_AHEAD))))
        .as("the outcome of an earlier request")
        .isEmpty();
  }
}
