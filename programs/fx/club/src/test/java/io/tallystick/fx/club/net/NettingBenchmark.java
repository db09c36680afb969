package io.tallystick.fx.club.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class NettingBenchmark {
  @Test
  void aMillionTradesOfSeventyMembersAreNettedWithinTwentySeconds() {
    long started = System.nanoTime();
    NettingTest.assertNettedAsByTheNaiveModel(1_000_000);
    assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(Duration.ofSeconds(20));
  }
}
