package io.tallystick.campaign.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # calls, in seconds | pause in the period from 10 to 70
          11-12 12-13         | 1
          11-31 12-13 13-14   | 20
          1-9                 | 0
          1-14                | 4
          69-90               | 21
          70-90               | 0
          """)
  void thePauseIsTheLongestWaitOfAnyCall(String spans, long seconds) {
    List<Call> calls =
        Stream.of(spans.split(" ", -1))
            .map(span -> span.split("-", -1))
            .map(ends -> new Call(nanos(ends[0]), nanos(ends[1])))
            .toList();

    assertThat(Pause.of("a", calls, nanos("10"), nanos("70")).ms()).isEqualTo(1_000 * seconds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case        | clients | acceptor | an account | another  | findings
          silent-leader | 5 5 5   | 5        | 15 15 15   | 0 0 0    | 0
          silent-leader | 0 6 0   | 0        | 0 0 0      | 0 0 0    | 1
          silent-leader | 0 0 0   | 6        | 0 0 0      | 0 0 0    | 1
          silent-leader | 0 0 0   | 0        | 0 0 0      | 0 16 0   | 1
          link-leader   | 0 0 0   | 0        | 60 60 15   | 0 60 60  | 0
          link-leader   | 0 0 0   | 0        | 0 0 0      | 16 60 60 | 1
          link-leader   | 6 0 0   | 0        | 0 0 0      | 0 0 0    | 1
          clock-leader* | 0 6 0   | 6        | 0 0 6      | 0 0 0    | 3
          clock-cold+8h | 5 6 5   | 5        | 15 15 15   | 0 0 0    | 1
          down-all      | 5 6 5   | 5        | 15 15 15   | 0 0 0    | 1
          freeze-*      | 0 10 11 | 10       | 15 15 15   | 0 0 0    | 1
          slow-cpu      | 0 10 11 | 10       | 15 15 15   | 0 0 0    | 1
          """)
  void everyCallerAndGuardedAccountIsJudged(
      String name, String clients, String acceptor, String one, String other, int findings) {
    Pauses pauses =
        new Pauses(pauses(clients), pauses(acceptor).get(0), List.of(pauses(one), pauses(other)));

    assertThat(pauses.beyond(NetworkCases.select(name, 0).get(0).limits(), "the fault"))
        .hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"0 0 0, 0", "0 1 0, 0", "2 0 0, 1", "1 1 0, 1", "0 0 1, 1"})
  void onlyOneEndOfALinkMayRestartOnce(String counts, int findings) {
    assertThat(new Restarts(numbers(counts)).beyond(Set.of(1, 2))).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "freeze-*, 1 1 1, 0",
    "freeze-*, 1 2 1, 1",
    "down-all, 1 1 1, 3",
    "slow-cpu, 1 1 1, 3",
    "clock-*, 1 1 1, 3"
  })
  void ofAllMachineFaultsOnlyAFreezeMayRestartNodes(String name, String counts, int findings) {
    Set<Integer> removable =
        NetworkCases.select(name, 0).get(0).removable().stream()
            .map(role -> List.of(Role.values()).indexOf(role) + 1)
            .collect(Collectors.toSet());

    assertThat(new Restarts(numbers(counts)).beyond(removable)).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # submitted | read    | longest expired timeout | early | overdue
          0 0         | 10 10   | 9                       | false | false
          0 0         | 11 11   | 12                      | false | false
          0 0         | 10 10   | 12                      | true  | false
          0 0         | 300 300 | 7200                    | true  | false
          0 0         | 8 8     | 0                       | false | false
          0 0         | 9 9     | 0                       | false | true
          0 9         | 10 30   | 30                      | false | false
          0 9         | 10 30   | 0                       | false | false
          """)
  void aHoldIsEarlyOrOverdueOnlyIfSlowRequestsCannotExplainIt(
      String submitted, String read, long expiredSeconds, boolean early, boolean overdue) {
    HoldSeries series = new HoldSeries("a", call(submitted));
    long pending =
        IntStream.range(0, HoldSeries.TIMEOUTS.size())
            .filter(hold -> HoldSeries.TIMEOUTS.get(hold).toSeconds() > expiredSeconds)
            .mapToLong(HoldSeries::amount)
            .sum();

    assertThat(series.expiredEarly(pending, call(read)).isPresent()).isEqualTo(early);
    assertThat(series.overdue(pending, call(read)).isPresent()).isEqualTo(overdue);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # offset | ready | response        | shown offset | agreed | findings
          0        | true  | 200             | 0.1          | 1      | 0
          0        | true  | 200             | 0.1          | 0      | 1
          0        | false | 503 clock_differs | 15           | 1      | 3
          -15      | false | 503 clock_differs | -14.9        | 1      | 0
          -15      | false | 503 clock_differs | 15           | 1      | 1
          -15      | false | 503 no_leader   | -15          | 1      | 1
          -15      | true  | 401             | NaN          | 1      | 3
          """)
  void onlyTheNodeWithTheWrongClockLeavesService(
      long offset, boolean ready, String response, String shown, int agreed, int findings) {
    NodeMetrics metrics =
        new NodeMetrics(
            "tallystick_clock_offset_seconds %s%ntallystick_clock_agreed %d%n"
                .formatted(shown, agreed));

    assertThat(new ClockReport(ready, response, metrics).findings(Duration.ofSeconds(offset)))
        .hasSize(findings);
  }

  @Test
  void metricsShowRestartsAndDeadLanes() {
    NodeMetrics metrics =
        new NodeMetrics(
            """
            # TYPE tallystick_restarts_total counter
            tallystick_restarts_total 2.0
            tallystick_cluster_lane_up{lane="large",peer="2"} 0.0
            tallystick_cluster_lane_up{lane="large",peer="3"} 1.0
            """);

    assertThat(metrics.restarts()).isEqualTo(2);
    assertThat(metrics.deadLanes()).containsExactly("{lane=\"large\",peer=\"2\"}");
  }

  private static Call call(String seconds) {
    String[] ends = seconds.split(" ", -1);
    return new Call(nanos(ends[0]), nanos(ends[1]));
  }

  private static long nanos(String seconds) {
    return TimeUnit.SECONDS.toNanos(Long.parseLong(seconds));
  }

  private static List<Integer> numbers(String text) {
    return Stream.of(text.split(" ", -1)).map(Integer::valueOf).toList();
  }

  private static List<Pause> pauses(String seconds) {
    return numbers(seconds).stream().map(each -> new Pause("a", 1_000L * each, 0)).toList();
  }
}
