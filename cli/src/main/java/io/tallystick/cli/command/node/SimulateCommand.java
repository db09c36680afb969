package io.tallystick.cli.command.node;

import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.view.SimulationView;
import io.tallystick.options.ExitCode;
import io.tallystick.simulation.SimulationPlan;
import io.tallystick.simulation.SimulationResult;
import io.tallystick.simulation.SimulationRuns;
import io.tallystick.simulation.SimulationTotals;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code simulate}. */
@Command(
    description = {
      "Run groups of nodes on simulated networks, disks and clocks, with faults of all kinds, and"
          + " check that every guarantee holds. Touches no file and requires no server.",
      "Each run depends on its seed alone, so a failing seed always fails. If a guarantee is"
          + " broken, exits with 1 and prints the command that replays the run."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick simulate --seeds 1000",
      "  ./tallystick simulate --seeds 1000 --seed 5001",
      "  ./tallystick simulate --seed 5017"
    })
public final class SimulateCommand extends ResultCommand {
  private static final long SEEDS_MAX = 1_000_000_000L;

  interface Runs {
    SimulationTotals run(long first, long count, int threads, Consumer<SimulationResult> done);
  }

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of seeds to run (default: 100; with --seed: 1).")
  Long seeds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The first seed (default: 1). Without --seeds, runs only this one.")
  Long seed;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "Number of parallel runs (default: one per core). Each run uses one thread, and the"
              + " number does not change its result.")
  Integer threads;

  private final Runs runs;

  public SimulateCommand() {
    this(
        (first, count, workers, done) ->
            SimulationRuns.run(first, count, workers, SimulationPlan.standard(), done));
  }

  /**
   * @param runs executes the seeds; tests replace it
   */
  public SimulateCommand(Runs runs) {
    this.runs = runs;
  }

  @Override
  public Integer call() {
    long first = seed == null ? 1 : seed;
    long count = seeds != null ? seeds : seed != null ? 1 : 100;
    int workers = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    requireRange("--seeds", count, 1, SEEDS_MAX);
    requireRange("--threads", workers, 1, Byte.MAX_VALUE);
    long start = System.nanoTime();
    SimulationTotals totals = run(first, count, (int) Math.min(workers, count));
    SimulationView view = new SimulationView(totals, System.nanoTime() - start);
    output.print(view.json(first), () -> view.print(out(), first, count));
    return totals.found() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private SimulationTotals run(long first, long count, int workers) {
    long start = System.nanoTime();
    try (ProgressLine progress = progress()) {
      SimulationView.Progress shown =
          new SimulationView.Progress(count, () -> System.nanoTime() - start);
      return runs.run(
          first,
          count,
          workers,
          result -> {
            if (!result.holds()) {
              progress.note(SimulationView.finding(result));
            }
            shown.add(result);
            progress.update(shown::text);
          });
    }
  }
}
