package io.tallystick.campaign.group;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Command-line options of the fault campaign. */
final class GroupOptions {
  private static final int ROWS_PER_SECOND_MAX = 100_000;

  @Option(names = "--nodes", required = true, description = "Nodes of the group, 3 or 5.")
  int nodes;

  @Option(
      names = "--rounds",
      defaultValue = "20",
      description = "Rounds, each with one fault (default: ${DEFAULT-VALUE}).")
  int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "3",
      description =
          "Approximate seconds of load before and after a fault (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--seed",
      description = "Seed of the requests and the faults (default: the clock).")
  Long seed;

  @Option(
      names = "--fault",
      split = ",",
      description =
          "Only these faults, in turn; load-tests/README.md lists them (default: random ones).")
  List<String> faults = List.of();

  @Option(
      names = "--clients",
      defaultValue = "6",
      description = "Concurrent clients, spread over the nodes (default: ${DEFAULT-VALUE}).")
  int clients;

  @Option(
      names = "--rows-per-second",
      defaultValue = "3000",
      description = "Rows due per second, all clients together (default: ${DEFAULT-VALUE}).")
  int rowsPerSecond;

  @Option(
      names = "--data",
      description = "Folder for all data; must not exist (default: one under load-tests/target).")
  Path data;

  @Option(
      names = "--port",
      defaultValue = "0",
      description = "First of the 22 ports that the group uses (default: free ones).")
  int port;

  @Option(
      names = "--without-cassandra",
      description = "Run the nodes with their local stores only.")
  boolean withoutCassandra;

  @Option(
      names = "--java-options",
      split = ",",
      description = "More options for each node's JVM, comma-separated.")
  List<String> javaOptions = List.of();

  @Option(
      names = "--report",
      description = "Markdown file whose measured section is replaced by these results.")
  Path report;

  @Option(
      names = "--table",
      description = "Markdown page that gets the results table after the last round.")
  Path table;

  @Option(names = "--keep", description = "Keep the data folder even if there are no findings.")
  boolean keep;

  /** Describes an option that is out of range, or returns null. */
  String problem() {
    if (nodes != 3 && nodes != 5) {
      return "--nodes must be 3 or 5; for one node leave it out, see campaign --help";
    }
    if (rounds < 1 || seconds < 1 || clients < 1) {
      return "--rounds, --seconds and --clients must be 1 or more";
    }
    if (rowsPerSecond < clients || rowsPerSecond > ROWS_PER_SECOND_MAX) {
      return "--rows-per-second must be between --clients and " + ROWS_PER_SECOND_MAX;
    }
    for (String name : faults) {
      if (GroupFaults.named(name).isEmpty()) {
        return "unknown fault " + name + "; choose from " + GroupFaults.names();
      }
      boolean cassandra = GroupFaults.named(name).get().needs() == GroupFault.Needs.CASSANDRA;
      if (cassandra && withoutCassandra) {
        return "--fault " + name + " requires Cassandra: remove --without-cassandra";
      }
    }
    return null;
  }

  /** The command line for a similar campaign. */
  String commandLine(long usedSeed) {
    return "load-tests/campaign --nodes %s --rounds %s --seconds %s --seed %s --clients %s --rows-per-second %s"
            .formatted(nodes, rounds, seconds, usedSeed, clients, rowsPerSecond)
        + (faults.isEmpty() ? "" : " --fault " + String.join(",", faults))
        + (withoutCassandra ? " --without-cassandra" : "");
  }
}
