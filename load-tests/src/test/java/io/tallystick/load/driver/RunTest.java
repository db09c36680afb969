package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.load.FakeServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("ci")
final class RunTest {
  @Test
  void theBacklogOfASlowWarmUpDoesNotRaiseTheRate() throws Exception {
    try (FakeServer server = new FakeServer(0)) {
      DriverOptions options = options(server, "--rate 50 --warm-up 1 --seconds 3");
      Writer thawsAfterWarmUp =
          new StringWriter() {
            @Override
            public void flush() {
              if (toString().contains("1 s warm-up")) {
                server.thaw();
              }
            }
          };
      try (Run run =
          new Run(
              options, Target.of(options), new Interruption(), new PrintWriter(thawsAfterWarmUp))) {
        server.freeze();
        JsonNode figures = run.report(1).json();
        assertThat(figures.at("/transfers_by_second/0").asInt()).isZero();
        assertThat(figures.path("created").asInt()).isEqualTo(200);
        assertThat(figures.path("transfers_per_s").asDouble()).isPositive().isLessThanOrEqualTo(50);
      }
    }
  }

  private static DriverOptions options(FakeServer server, String more) {
    DriverCommand command = new DriverCommand();
    String words =
        "--url " + server.url() + " --scenario json-single --connections 2 --accounts 20 " + more;
    new CommandLine(command).parseArgs(words.split(" ", -1));
    return command.options;
  }

  @Test
  void aSecondsLatenciesExcludeTheWaitForAMissingStatus() throws Exception {
    try (FakeServer server = new FakeServer(0)) {
      server.silentStatus();
      DriverOptions options = options(server, "--quiet --warm-up 0 --seconds 2");
      try (Run run =
          new Run(
              options,
              Target.of(options),
              new Interruption(),
              new PrintWriter(new StringWriter()))) {
        Run.Measured measured = run.report(1).measured();
        long first = measured.samples().get(1).latency().count();
        long second = measured.samples().get(2).latency().count();

        // The first status request precedes the load; the next one follows the first second.
        assertThat(first).isLessThanOrEqualTo(server.heightsAtStatus().get(1));
        // Each connection can have one response that it has not recorded yet.
        long settled = measured.progress().settled(0) + measured.progress().settled(1);
        assertThat(first + second).isGreaterThanOrEqualTo(settled - options.connections());
      }
    }
  }
}
