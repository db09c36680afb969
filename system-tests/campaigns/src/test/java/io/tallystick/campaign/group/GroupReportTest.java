package io.tallystick.campaign.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.campaign.history.Findings;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class GroupReportTest {
  private static GroupRound round(int number, String fault, long unavailableMs) {
    Histogram latency = new Histogram(3);
    latency.recordValue(unavailableMs);
    return new GroupRound(
        number,
        GroupFaults.named(fault).orElseThrow(),
        "done",
        unavailableMs,
        latency,
        10,
        20,
        100,
        1_000,
        0,
        0);
  }

  private static GroupReport report(Findings findings) {
    GroupOptions options = new GroupOptions();
    options.nodes = 3;
    options.rounds = 3;
    return new GroupReport(
        7,
        options,
        List.of(
            round(1, "kill-leader", 900), round(2, "bit-flip", 40), round(3, "kill-leader", 1_100)),
        findings,
        5,
        50,
        1,
        Map.of("200", 5L),
        50,
        50,
        50,
        "Intact");
  }

  @Test
  void eachFaultHasALineWithMedianAndWorst() {
    assertThat(report(new Findings()).text())
        .contains("| kill-leader | 2 | 1,100, 1,100 | 10, 10 | 20 |")
        .contains("| bit-flip | 1 | 40, 40 |")
        .doesNotContain("| kill-all |")
        .contains("No findings", "Intact");
  }

  @Test
  void findingsAreShownInWords() {
    Findings findings = new Findings();
    findings.add("node 2 exited on its own: exit 12");
    assertThat(report(findings).text())
        .contains("| **findings** | 1 |", "- node 2 exited on its own: exit 12")
        .doesNotContain("No findings");
  }

  @Test
  void thePagesTableHasTheLongestWaitOfEachFault() {
    assertThat(report(new Findings()).summary())
        .contains("3 rounds, 50 acknowledged rows, none lost, duplicated or changed.")
        .contains("| kill-leader | 2 | 1,100 |", "| bit-flip | 1 | 40 |")
        .doesNotContain("kill-all");
    Findings findings = new Findings();
    findings.add("node 2 exited on its own: exit 12");
    assertThat(report(findings).summary()).contains("50 acknowledged rows, 1 findings.");
  }
}
