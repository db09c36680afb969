package io.tallystick.load.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LongestPauseTest {
  /** A number in the events advances the clock by that many milliseconds. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "idle time is no pause, 50 sent 2 settled 900 sent 3 settled 900, 3",
    "any settled request ends it, sent 500 sent 1 settled 90 settled, 501",
    "a slow request among quick ones, sent sent 5 settled sent 6 settled 4 settled, 6",
    "quick refusals, sent 1 failed 99 sent 1 failed 99 sent 1 settled, 201",
    "it has not ended, sent 1 settled sent 700, 700",
    "the warm-up is forgotten, sent 900 settled sent 800 restart 7 settled, 7",
  })
  void aPauseLastsWhileCallersWaitAndNothingSettles(String name, String events, double ms) {
    AtomicLong nanos = new AtomicLong(-5);
    LongestPause pause = new LongestPause(nanos::get);
    for (String event : events.split(" ", -1)) {
      switch (event) {
        case "sent" -> pause.sent();
        case "settled" -> pause.settled();
        case "failed" -> pause.failed();
        case "restart" -> pause.restart();
        default -> nanos.addAndGet(Long.parseLong(event) * 1_000_000);
      }
    }
    assertThat(pause.longestMs()).isEqualTo(ms);
  }
}
