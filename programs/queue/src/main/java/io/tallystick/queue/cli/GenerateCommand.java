package io.tallystick.queue.cli;

import io.tallystick.queue.file.Scenario;
import io.tallystick.queue.file.ScenarioWriter;
import io.tallystick.queue.generate.QueueGenerator;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code queue generate}. */
@Command(
    description = {
      "Generate a large queue for queue solve: a few banks have most of the links, and a few payments"
          + " most of the value.",
      "The same options generate the same queue."
    },
    footer = {
      "",
      "Example:",
      "  ./tallystick queue generate --payments 10000 --banks 100 --seed 7 \\",
      "      > queue.json"
    })
final class GenerateCommand extends SolverCommand {
  private static final int PAYMENTS_MAX = 1_000_000;
  private static final double EXPONENT_MIN = 0.5;
  private static final double EXPONENT_MAX = 10;

  @Option(
      names = "--payments",
      defaultValue = "10000",
      paramLabel = "N",
      description = "Number of payments (default: ${DEFAULT-VALUE}).")
  int payments;

  @Option(
      names = "--banks",
      defaultValue = "100",
      paramLabel = "N",
      description = "How many banks (default: ${DEFAULT-VALUE}).")
  int banks;

  @Option(
      names = "--liquidity",
      defaultValue = "10",
      paramLabel = "PERCENT",
      description =
          "Each bank's balance in percent of its outgoing payments (default: ${DEFAULT-VALUE}).")
  int liquidityPercent;

  @Option(
      names = "--exponent",
      defaultValue = "2",
      paramLabel = "E",
      description =
          "Exponent of the power law for amounts (default: ${DEFAULT-VALUE}). A lower one"
              + " concentrates the value in fewer payments.")
  double exponent;

  @Option(
      names = "--seed",
      defaultValue = "1",
      paramLabel = "S",
      description = "Seed of the random numbers (default: ${DEFAULT-VALUE}).")
  long seed;

  @Override
  public Integer call() throws IOException {
    within("--payments", payments, 1, PAYMENTS_MAX);
    within("--banks", banks, 2, PAYMENTS_MAX);
    within("--liquidity", liquidityPercent, 0, 100);
    require(exponent >= EXPONENT_MIN && exponent <= EXPONENT_MAX, "--exponent takes 0.5 to 10");
    String name =
        "%d payments of %d banks, liquidity %d %%, seed %d"
            .formatted(payments, banks, liquidityPercent, seed);
    var settings = new QueueGenerator.Settings(payments, banks, liquidityPercent, exponent, seed);
    ScenarioWriter.write(new Scenario(name, QueueGenerator.make(settings)), context.out());
    return DONE;
  }
}
