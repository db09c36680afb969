package io.tallystick.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerClockTest {
  private static final long PERIOD_NANOS = 15_000_000_000L;

  /** The peer's clock is this far ahead; nanoTime has an arbitrary origin and may overflow. */
  private static final long AHEAD = Long.MAX_VALUE - 1_000;

  private static long nanos(String ms) {
    return TimeUnit.MILLISECONDS.toNanos(Long.parseLong(ms));
  }

  /** Each message is "sent>received" in ms; the last has a deadline 10 s after it was sent. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          fast messages,                  0>1 200>201,                          10000
          a slow message,                 0>1 200>3201,                         7000
          a slow first message,           0>5000 6000>6001 6200>9201,           7000
          stuck beyond its deadline,      0>1 200>12201,                        -2000
          stuck for many periods,         0>1 200>100001 400>100001,            -89600
          the peer's clock stood still,   0>1 200>20201 20200>40201,            10000
          """)
  void aDeadlineCountsTheTimeInTransit(String situation, String messages, String remainingMs) {
    PeerClock clock = null;
    long sent = 0;
    long now = 0;
    for (String message : messages.split(" ")) {
      sent = AHEAD + nanos(message.split(">")[0]);
      now = nanos(message.split(">")[1]);
      clock = clock == null ? new PeerClock(PERIOD_NANOS, sent, now) : clock;
      clock.received(sent, now);
    }
    assertThat(sent + nanos("10000") + clock.differenceNanos() - now)
        .as(situation)
        .isEqualTo(nanos(remainingMs));
  }
}
