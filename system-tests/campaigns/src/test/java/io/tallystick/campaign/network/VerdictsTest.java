package io.tallystick.campaign.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
          """)
  void everyCallerAndGuardedAccountIsJudged(
      String name, String clients, String acceptor, String one, String other, int findings) {
    Pauses pauses =
        new Pauses(pauses(clients), pauses(acceptor).get(0), List.of(pauses(one), pauses(other)));

    assertThat(pauses.beyond(NetworkCase.named(name).orElseThrow().limits(), "the fault"))
        .hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"0 0 0, 0", "0 1 0, 0", "2 0 0, 1", "1 1 0, 1", "0 0 1, 1"})
  void onlyOneEndOfALinkMayRestartOnce(String counts, int findings) {
    assertThat(new Restarts(numbers(counts)).beyond(Set.of(1, 2))).hasSize(findings);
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
