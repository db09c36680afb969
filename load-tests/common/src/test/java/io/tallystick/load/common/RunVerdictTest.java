package io.tallystick.load.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunVerdictTest {
  private static ServerMetrics node(double upSeconds, double cpuSeconds) {
    String text =
        """
        tallystick_batch_rows_count 1
        system_cpu_count 4
        process_uptime_seconds %s
        process_cpu_time_ns_total %s
        """
            .formatted(upSeconds, cpuSeconds * 1e9);
    return new ServerMetrics(List.of(ServerMetrics.Node.of("http://a", text)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # problem | own CPU | CPU seconds of a node's 40 | line
                    | 0.89 | 35 | verdict: passed
                    | -1   | 38 | verdict: passed. The CPU was saturated on http://a (95 %)
          p99 <b>   | 0.5  | 1  | verdict: FAILED: p99 <b>
          p99       | 0.97 | 40 | verdict: FAILED: p99. The CPU was saturated on the generator's machine (97 %) and http://a (100 %)
          """)
  void namesTheProblemsAndTheSaturatedCpus(
      String problem, double ownCpu, double cpuSeconds, String line) {
    JsonNode stages = Stages.between(node(5, 2), node(15, 2 + cpuSeconds)).json();
    RunVerdict verdict = RunVerdict.of(Stream.ofNullable(problem).toList(), ownCpu, stages);

    assertThat(verdict.line()).isEqualTo(line);
    assertThat(verdict.html()).doesNotContain("<b>");
    assertThat(verdict.json().path("passed").asBoolean()).isEqualTo(problem == null);
    assertThat(RunVerdict.fromJson(verdict.json())).isEqualTo(verdict);
  }
}
