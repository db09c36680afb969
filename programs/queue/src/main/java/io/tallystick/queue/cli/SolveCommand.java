package io.tallystick.queue.cli;

import io.tallystick.queue.LiquiditySaving;
import io.tallystick.queue.Mode;
import io.tallystick.queue.Settings;
import io.tallystick.queue.file.Results;
import io.tallystick.queue.file.Scenario;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.sat.CpSat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue solve}. */
@Command(
    description = {
      "Select the payments of each scenario that settle together without any bank going short.",
      "fifo settles payments one by one, bilateral by pairs of banks, multilateral across all"
          + " banks in queue order. exact finds the optimum for up to 500 payments, large comes"
          + " close to it for any number."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick queue solve queue.json --mode exact",
      "  ./tallystick queue solve queue.json --mode large --time-limit 10 --json"
    })
final class SolveCommand extends SolverCommand {
  private static final long MS_PER_SECOND = 1_000;
  private static final int SECONDS_MAX = 3_600;
  private static final long SEED = 32;

  @Parameters(paramLabel = "FILE.json", description = "Scenarios: see docs/banks/payment-queue.md.")
  Path file;

  @Option(
      names = "--mode",
      required = true,
      paramLabel = "MODE",
      description = "fifo, bilateral, multilateral, exact or large.")
  Mode mode;

  @Option(
      names = "--order",
      defaultValue = "FREE",
      paramLabel = "free|kept",
      description =
          "Whether a bank's later payment may settle while an earlier one waits (default: free).")
  Order order;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      description =
          "Limit for each scenario with exact and large (default: 2 for up to 500 payments, 1.2 for"
              + " up to 10,000, 27 for more).")
  Integer timeLimitSeconds;

  @Option(names = "--json", description = "Print JSON.")
  boolean json;

  @Override
  public Integer call() throws IOException {
    if (timeLimitSeconds != null && (timeLimitSeconds < 1 || timeLimitSeconds > SECONDS_MAX)) {
      throw usage("--time-limit takes 1 to " + SECONDS_MAX + " seconds");
    }
    List<Scenario> scenarios = read(file);
    LiquiditySaving saving = new LiquiditySaving(settings(), solver(), System::nanoTime);
    Results results = new Results();
    for (Scenario scenario : scenarios) {
      results.add(scenario, saving.settle(scenario.queue()));
    }
    if (json) {
      printJson(results.toJson());
    } else {
      ResultText.print(results, context.out());
    }
    return DONE;
  }

  private Settings settings() {
    long limitMs = timeLimitSeconds == null ? Settings.BY_SIZE : timeLimitSeconds * MS_PER_SECOND;
    return new Settings(mode, order, limitMs, SEED);
  }

  /** Loaded only for modes that use it, since loading takes time. */
  private Optional<CpSat> solver() {
    if (order == Order.KEPT || (mode != Mode.EXACT && mode != Mode.LARGE)) {
      return Optional.empty();
    }
    Optional<CpSat> solver = CpSat.load();
    if (solver.isEmpty() && mode == Mode.LARGE) {
      context
          .err()
          .println("tallystick: OR-Tools has no library for this platform: going on without it");
    }
    return solver;
  }
}
