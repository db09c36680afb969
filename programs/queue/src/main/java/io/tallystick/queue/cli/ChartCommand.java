package io.tallystick.queue.cli;

import io.tallystick.queue.delay.DelayChart;
import io.tallystick.queue.delay.DelayCurves;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.file.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue chart}. */
@Command(
    description = {
      "Chart payment delay against liquidity, with and without queue runs.",
      "Payments arrive over a day in file order. The chart varies the opening balances from zero to"
          + " what settles every payment on arrival; those of the file are ignored."
    },
    footer = {"", "Example:", "  ./tallystick queue chart queue.json --out delay.svg"})
final class ChartCommand extends SolverCommand {

  @Parameters(paramLabel = "FILE.json", description = "Scenarios: see docs/banks/payment-queue.md.")
  Path file;

  @Option(
      names = "--scenario",
      defaultValue = "1",
      paramLabel = "N",
      description = "Which scenario of the file (default: the first).")
  int scenario;

  @Option(
      names = "--out",
      defaultValue = "delay.svg",
      paramLabel = "FILE.svg",
      description = "The SVG file to write (default: ${DEFAULT-VALUE}).")
  Path output;

  @Option(names = "--json", description = "Print JSON instead of drawing the chart.")
  boolean json;

  private record Answer(
      String scenario,
      long liquidityLower,
      long liquidityUpper,
      int stepPercent,
      Map<String, ?> delay) {}

  @Override
  public Integer call() throws IOException {
    List<Scenario> scenarios = read(file);
    if (scenario < 1 || scenario > scenarios.size()) {
      throw QueueError.SCENARIO_NOT_FOUND.error("the file has " + scenarios.size());
    }
    Scenario chosen = scenarios.get(scenario - 1);
    DelayCurves curves = DelayCurves.of(chosen.queue());
    long lower = Arrays.stream(curves.liquidity().lower()).sum();
    long upper = Arrays.stream(curves.liquidity().upper()).sum();
    printJson(new Answer(chosen.name(), lower, upper, DelayCurves.STEP_PERCENT, curves.delays()));
    if (!json) {
      Files.writeString(output, DelayChart.svg(chosen.name(), curves));
      print("The chart is in " + output + ".");
    }
    return DONE;
  }
}
