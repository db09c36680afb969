package io.tallystick.queue.cli;

import io.tallystick.queue.LiquiditySaving;
import io.tallystick.queue.Mode;
import io.tallystick.queue.Settings;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.sat.CpSat;
import io.tallystick.queue.settle.choice.Choice;
import picocli.CommandLine.Option;

/** Options of the selection in a queue run. */
final class SolverOptions {
  private static final long MS_PER_SECOND = 1_000;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "Time limit of the search for a better selection (default: ${DEFAULT-VALUE}).")
  int timeLimitSeconds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      hidden = true,
      description = "Seed of the search in large queues.")
  long seed;

  Choice choice() {
    Settings settings =
        new Settings(Mode.LARGE, Order.FREE, timeLimitSeconds * MS_PER_SECOND, seed);
    LiquiditySaving saving = new LiquiditySaving(settings, CpSat.load(), System::nanoTime);
    return new Choice(queue -> saving.settle(queue).selection());
  }
}
