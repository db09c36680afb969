package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.load.FixSession;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.Message;

class SubscriptionTest {
  private static final Instant NOW = at("11-10T12:00:00");

  private final Subscription subscription =
      new Subscription(new FixSession.Subscribe(true, true, Map.of(), List.of()));

  private static Instant at(String time) {
    return Instant.parse("2026-" + time + 'Z');
  }

  @ParameterizedTest
  @CsvSource({
    // the reports' times, the request's start
    "11-10T09:00:30.900,            20261110-08:59:30",
    "11-10T09:00:00 11-09T09:00:00, 20261110-08:59:00",
    "09-01T09:00:00,                20261011-12:00:00"
  })
  void aRequestStartsAMinuteBeforeTheLatestReport(String times, String start) {
    for (String time : times.split(" ", -1)) {
      subscription.advance(at(time));
    }
    assertThat(FixBank.fields(subscription.next(NOW).orElseThrow(), 779)).isEqualTo(start);
  }

  @ParameterizedTest
  @CsvSource({
    // the accepted request, the gap, whether it is replayed
    "this,    11-10T08:59:00, 11-10T12:00:01, true",
    "earlier, 11-10T08:59:00, 11-10T12:00:01, false",
    "this,    11-10T08:58:59, 11-10T12:00:01, false",
    "this,    11-10T08:59:00, 11-10T12:05:00, false"
  })
  void onlyAnAcceptedRequestReplaysAGapAndOnlyWithinItsTime(
      String accepted, String from, String to, boolean isReplayed) {
    subscription.advance(at("11-10T09:00:00"));
    Message request = subscription.next(NOW).orElseThrow();
    subscription.accepted(accepted.equals("this") ? FixBank.fields(request, 568) : accepted);
    assertThat(subscription.replays(new Gap("EBS", at(from), at(to)))).isEqualTo(isReplayed);
  }

  @ParameterizedTest
  @CsvSource({
    // each report's time and arrival, the start of the next request
    "09:10:00@12:00:01 12:00:02@12:00:02,                   08:59:00",
    "12:00:30@12:00:30 09:10:00@12:00:50 12:01:20@12:01:20, 08:59:00",
    "09:10:00@12:00:01 12:01:55@12:01:55 12:55:00@12:55:00, 08:59:00",
    "12:00:30@12:00:30 09:10:00@12:40:00 13:30:00@13:30:00, 08:59:00",
    "12:00:30@12:00:30 09:10:00@12:00:50 13:01:55@13:01:55, 13:00:55",
    "09:20:00@12:00:01 09:10:00@12:00:02,                   08:59:00"
  })
  void theStartMovesOnlyAfterTheReplay(String reports, String start) {
    subscription.advance(at("11-10T09:00:00"));
    subscription.accepted(FixBank.fields(subscription.next(NOW).orElseThrow(), 568));
    for (String report : reports.split(" ", -1)) {
      subscription.stored(
          at("11-10T" + report.substring(0, 8)), at("11-10T" + report.substring(9)));
    }
    subscription.restart();
    assertThat(FixBank.fields(subscription.next(at("11-10T14:00:00")).orElseThrow(), 779))
        .isEqualTo("20261110-" + start);
  }
}
