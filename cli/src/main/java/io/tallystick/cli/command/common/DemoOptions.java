package io.tallystick.cli.command.common;

import io.tallystick.cli.demo.DemoPlan;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Option;

/** The load of {@code demo} and {@code cluster demo}. */
public final class DemoOptions {
  @Option(
      names = "--accounts",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Number of accounts (default: ${DEFAULT-VALUE}).")
  int accounts;

  @Option(
      names = "--connections",
      paramLabel = "N",
      defaultValue = "4",
      description = "Number of connections that submit transfers (default: ${DEFAULT-VALUE}).")
  int connections;

  /**
   * The plan of a new run; a usage error of the command if a number is out of range.
   *
   * @param bodyRows transfers in one request
   */
  public DemoPlan plan(ConsoleCommand command, long transfers, int bodyRows) {
    if (accounts < DemoPlan.ACCOUNTS_MIN || accounts > DemoPlan.ACCOUNTS_MAX) {
      throw command.usage(
          "--accounts takes " + DemoPlan.ACCOUNTS_MIN + " to " + DemoPlan.ACCOUNTS_MAX);
    }
    if (transfers < 1 || transfers > DemoPlan.TRANSFERS_MAX) {
      throw command.usage("--transfers takes 1 to " + DemoPlan.TRANSFERS_MAX);
    }
    if (connections < 1 || connections > Byte.MAX_VALUE) {
      throw command.usage("--connections takes 1 to " + Byte.MAX_VALUE);
    }
    long run = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    return new DemoPlan(accounts, transfers, connections, run, bodyRows);
  }
}
