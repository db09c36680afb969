package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class SavedFiguresTest {
  private final StringWriter out = new StringWriter();

  @ParameterizedTest
  @CsvSource({"1000,2000,1,too much", "1000,1050,0,not worse", "100,180,0,cannot tell"})
  void theGateJudgesSmallLatenciesOrSaysThatItCannot(
      long beforeMicros, long nowMicros, int exitCode, String verdict, @TempDir Path folder)
      throws Exception {
    Path file = folder.resolve("base.json");
    assertThat(run("--save=" + file, beforeMicros)).isZero();
    assertThat(run("--baseline=" + file, nowMicros)).isEqualTo(exitCode);
    assertThat(out.toString()).contains(verdict);
  }

  private int run(String option, long micros) throws Exception {
    DriverCommand command = new DriverCommand();
    new CommandLine(command).parseArgs(option);
    DriverOptions options = command.options;
    Histogram latencies = new Histogram(3);
    latencies.recordValue(micros);
    ObjectNode figures = JsonNodeFactory.instance.objectNode().put("transfers_per_s", 100);
    options.comparison.check(options.kind());
    return options.comparison.runRecorded(
        options.kind(),
        new PrintWriter(out),
        into -> {
          SavedFigures.record(figures, latencies, into);
          return 0;
        });
  }
}
