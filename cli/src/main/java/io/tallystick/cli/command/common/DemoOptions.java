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
    command.requireRange("--accounts", accounts, DemoPlan.ACCOUNTS_MIN, DemoPlan.ACCOUNTS_MAX);
    command.requireRange("--transfers", transfers, 1, DemoPlan.TRANSFERS_MAX);
    command.requireRange("--connections", connections, 1, Byte.MAX_VALUE);
    long run = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    return new DemoPlan(accounts, transfers, connections, run, bodyRows);
  }
}
