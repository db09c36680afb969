package io.tallystick.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitWatchTest {
  private final CommitWatch watch = new CommitWatch(RaftSettings.defaults());

  private int secondsUntilItGivesUp(int fromSecond, long bytes) {
    watch.termBegins(TimeUnit.SECONDS.toNanos(fromSecond));
    int second = fromSecond;
    while (!watch.givesUp(true, 0, TransitTime.ms(bytes), TimeUnit.SECONDS.toNanos(second))) {
      second++;
    }
    return second - fromSecond;
  }

  @ParameterizedTest
  @CsvSource({"128, 3", "1000000, 7", "16000000, 20"})
  void largeEntriesHaveTimeForASlowLink(long bytes, int seconds) {
    assertThat(secondsUntilItGivesUp(0, bytes)).isEqualTo(seconds);
  }

  @Test
  void theWaitDoublesUntilTenMinutesHavePassed() {
    assertThat(IntStream.of(0, 30, 60, 90, 120, 800).map(from -> secondsUntilItGivesUp(from, 0)))
        .containsExactly(3, 6, 12, 24, 24, 3);
  }
}
