package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionWatchTest {
  @Test
  void aClockThatIsSetBackDelaysNoAlarm() {
    SessionWatch watch = new SessionWatch();
    assertThat(watch.check(true, 0, Instant.ofEpochSecond(14_400))).isEmpty();
    assertThat(watch.check(true, 0, Instant.ofEpochSecond(60))).isPresent();
    assertThat(watch.check(true, 0, Instant.ofEpochSecond(120))).isEmpty();
  }

  /** Each word is a minute: up, down, or the sequence number for which the session waits. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "up up up, ''",
    "down up down up, ''",
    "up down down down, 2 fix_session_down",
    "7 8 9, ''",
    "7 7 7 7 7 7 7 7 7 7 7 7, 1 fix_session_stuck 11 fix_session_stuck"
  })
  void aLastingFaultRaisesAnAlarm(String minutes, String expected) {
    SessionWatch watch = new SessionWatch();
    List<String> alarms = new ArrayList<>();
    String[] states = minutes.split(" ", -1);
    for (int minute = 0; minute < states.length; minute++) {
      String state = states[minute];
      String when = minute + " ";
      watch
          .check(
              state.equals("down"),
              state.matches("[0-9]+") ? Integer.parseInt(state) : 0,
              Instant.ofEpochSecond(60L * minute))
          .ifPresent(alarm -> alarms.add(when + alarm.code()));
    }
    assertThat(String.join(" ", alarms)).isEqualTo(expected);
  }
}
