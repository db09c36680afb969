package io.tallystick.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedialTest {
  /** The peer announces its port every second for 70 s, and another one from {@code movesAt} on. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "refused,                 0, 99, 0 1 3 7 15 31 47 63",
    "open for two seconds,    2, 99, 0 3 7 13 23 41 59",
    "open for half a minute, 30, 99, 0 30 60",
    "a new port,              0, 20, 0 1 3 7 15 20 21 23 27 35 51 67",
  })
  void eachShortLivedLinkDoublesThePause(String name, int lasts, int movesAt, String dialsAt) {
    Redial redial = new Redial();
    StringJoiner dials = new StringJoiner(" ");
    int endsAt = -1;
    for (int second = 0; second < 70; second++) {
      long nowNanos = Long.MAX_VALUE - 1 + TimeUnit.SECONDS.toNanos(second);
      if (second == endsAt) {
        redial.ended(nowNanos);
      }
      if (redial.begins(second < movesAt ? 1 : 2, nowNanos)) {
        dials.add(Integer.toString(second));
        endsAt = second + lasts;
        if (lasts == 0) {
          redial.ended(nowNanos);
        }
      }
    }

    assertThat(dials).hasToString(dialsAt);
  }
}
