package io.tallystick.campaign.nodes;

import io.tallystick.load.driver.ScenarioFile;
import io.tallystick.settlement.Body;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Command-line options of the measurements with several nodes. */
final class NodesOptions {
  private static final int KILLS_MAX = 1_000;
  private static final int REPEAT_MAX = 100;
  private static final int ACCOUNTS_MAX = 1_000;

  /** One account in this many reaches its limit. */
  private static final int ACCOUNTS_PER_TIGHT = 6;

  @Option(
      names = "--rate",
      description = "Measure settled transfers per second of one node and of three.")
  boolean rate;

  @Option(
      names = "--failover",
      description = "Measure the time until a new transfer is settled after the leader is killed.")
  boolean failover;

  @Option(
      names = "--guarded-failover",
      description =
          "Measure how long guarded accounts are unavailable after the node that hosts them is"
              + " killed, alternating between the leader and a follower.")
  boolean guardedFailover;

  @Option(
      names = "--gateways",
      description =
          "Measure settled transfers per second when requests go to the leader, a follower, or"
              + " either kind of gateway.")
  boolean gateways;

  @Option(
      names = "--accounts",
      defaultValue = "30",
      description = "Guarded accounts with --guarded-failover (default: ${DEFAULT-VALUE}).")
  int accounts;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Nodes of the group, 3 or 5 (default: ${DEFAULT-VALUE}).")
  int nodes;

  @Option(
      names = "--seconds",
      defaultValue = "20",
      description =
          "Measured seconds of each run of --rate and --gateways (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--warm-up",
      defaultValue = "15",
      description = "Seconds of load before measuring (default: ${DEFAULT-VALUE}).")
  int warmUpSeconds;

  @Option(
      names = "--scenario",
      defaultValue = "bulk-uniform",
      description = "Scenario of load-tests/driver for --rate (default: ${DEFAULT-VALUE}).")
  String scenario;

  @Option(
      names = "--repeat",
      defaultValue = "1",
      description =
          "Runs of each variant with --rate and --gateways, in alternating order; medians are shown"
              + " (default: ${DEFAULT-VALUE}).")
  int repeat;

  @Option(
      names = "--kills",
      defaultValue = "50",
      description =
          "Number of kills with --failover and --guarded-failover (default: ${DEFAULT-VALUE}).")
  int kills;

  @Option(
      names = "--load",
      defaultValue = "20000",
      description =
          "Transfers due per second with --failover, whatever the outcome of earlier ones (default:"
              + " ${DEFAULT-VALUE}).")
  int load;

  @Option(
      names = "--rows",
      defaultValue = "500",
      description = "Transfers per body with --failover, 1 … 8190 (default: ${DEFAULT-VALUE}).")
  int rows;

  @Option(names = "--seed", description = "Seed of the requests (default: the clock).")
  Long seed;

  @Option(
      names = "--data",
      description =
          "Folder for the nodes' data; must not exist, and is removed at the end (default: one"
              + " under load-tests/target).")
  Path data;

  @Option(
      names = "--port",
      defaultValue = "0",
      description = "First of the 22 ports that the nodes use (default: free ones).")
  int port;

  @Option(names = "--json", description = "Write the figures to standard output as JSON.")
  boolean json;

  @Option(
      names = "--report",
      description = "Markdown file whose measured sections are replaced by these results.")
  Path report;

  /** Describes an option that is out of range, or returns null. */
  String problem() {
    if (!rate && !failover && !guardedFailover && !gateways) {
      return "choose one or more of --rate, --failover, --guarded-failover and --gateways";
    }
    if (nodes != 3 && nodes != 5) {
      return "--nodes must be 3 or 5";
    }
    if (seconds < 1 || warmUpSeconds < 0 || repeat < 1 || repeat > REPEAT_MAX) {
      return "--seconds must be 1 or more, --warm-up 0 or more, --repeat 1 … " + REPEAT_MAX;
    }
    if (kills < 1 || kills > KILLS_MAX) {
      return "--kills must be 1 … " + KILLS_MAX;
    }
    if (accounts < nodes || accounts > ACCOUNTS_MAX) {
      return "--accounts must be --nodes … " + ACCOUNTS_MAX;
    }
    if (rows < 1 || rows > Body.ROWS_MAX || load < rows) {
      return "--rows must be 1 … 8190, --load at least --rows";
    }
    return ScenarioFile.problem(scenario);
  }

  /** The command line that repeats {@code --rate}. */
  String rateCommand(long usedSeed) {
    return "load-tests/nodes --rate --nodes %d --scenario %s --seconds %d --warm-up %d --repeat %d --seed %d"
        .formatted(nodes, scenario, seconds, warmUpSeconds, repeat, usedSeed);
  }

  /** The command line that repeats {@code --failover}. */
  String failoverCommand(long usedSeed) {
    return "load-tests/nodes --failover --nodes %d --kills %d --load %d --rows %d --seed %d"
        .formatted(nodes, kills, load, rows, usedSeed);
  }

  /** Further guarded accounts, which reach their limit and are not measured. */
  int tightAccounts() {
    return Math.max(1, accounts / ACCOUNTS_PER_TIGHT);
  }

  /** The command line that repeats {@code --guarded-failover}. */
  String guardedCommand(long usedSeed) {
    return "load-tests/nodes --guarded-failover --nodes %d --kills %d --accounts %d --seed %d"
        .formatted(nodes, kills, accounts, usedSeed);
  }

  /** The command line that repeats {@code --gateways}. */
  String gatewaysCommand(long usedSeed) {
    return "load-tests/nodes --gateways --nodes %d --seconds %d --warm-up %d --repeat %d --seed %d"
        .formatted(nodes, seconds, warmUpSeconds, repeat, usedSeed);
  }
}
