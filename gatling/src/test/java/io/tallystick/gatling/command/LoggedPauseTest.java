package io.tallystick.gatling.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggedPauseTest {
  /** Requests in the order of their ends, as sent-done in ms; with ! if one failed. */
  @ParameterizedTest(name = "{2}")
  @CsvSource({
    "0-2 9000-9003, 3, time without a request is no pause",
    "0-2 2990-3000 100-3001, 2900, a later request may be the first to succeed",
    "0-2 29990-30000 100-30001, 29900, also after a long outage",
    "0-2 10-11! 500-501! 990-1000, 990, quick failures do not end a pause",
    "0-2 20-22 40-42 10-43!, 20, a silent node is no pause while others respond",
    "0-2 10-5010!, 5000, a pause may last until the end"
  })
  void theLongestPauseIsTheLongestWaitWithoutASuccess(String requests, double ms, String why) {
    LoggedPause pause = new LoggedPause();
    for (String request : requests.split(" ", -1)) {
      String[] times = request.split("[-!]", -1);
      pause.add(Long.parseLong(times[0]), Long.parseLong(times[1]), !request.endsWith("!"));
    }
    assertThat(pause.longestMs()).isEqualTo(ms);
  }
}
