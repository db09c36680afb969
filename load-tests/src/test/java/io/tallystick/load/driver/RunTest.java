package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.load.FakeServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("ci")
final class RunTest {
  @Test
  void aSecondsLatenciesExcludeTheWaitForAMissingStatus() throws Exception {
    try (FakeServer server = new FakeServer(0)) {
      server.silentStatus();
      DriverCommand command = new DriverCommand();
      new CommandLine(command)
          .parseArgs(
              ("--url " + server.url() + " --scenario json-single --connections 2 --quiet")
                  .concat(" --warm-up 0 --seconds 2 --accounts 20")
                  .split(" "));
      DriverOptions options = command.options;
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
