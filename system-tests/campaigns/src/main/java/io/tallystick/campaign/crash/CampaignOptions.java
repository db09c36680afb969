package io.tallystick.campaign.crash;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Command-line options of the campaign. */
public final class CampaignOptions {
  @Option(
      names = "--rounds",
      defaultValue = "30",
      description = "Rounds, each with at least one kill (default: ${DEFAULT-VALUE}).")
  public int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description = "Approximate seconds of load in a round (default: ${DEFAULT-VALUE}).")
  public int seconds;

  @Option(
      names = "--seed",
      description = "Seed of the requests and the kills (default: the clock).")
  public Long seed;

  @Option(
      names = "--kill",
      defaultValue = "mixed",
      description = "node, cassandra, both, node-twice or mixed (default: ${DEFAULT-VALUE}).")
  public String kill;

  @Option(
      names = "--data",
      description =
          "Folder for the node's data and the record file; must not exist (default: one under"
              + " load-tests/target).")
  public Path data;

  @Option(
      names = "--port",
      defaultValue = "0",
      description = "Port of the node (default: a free one).")
  public int port;

  @Option(
      names = "--clients",
      defaultValue = "6",
      description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
  public int clients;

  @Option(
      names = "--rows-per-second",
      defaultValue = "6000",
      description = "Maximum rows per second, all clients together (default: ${DEFAULT-VALUE}).")
  public int rowsPerSecond;

  @Option(
      names = "--node-options",
      split = ",",
      description = "More arguments for './tallystick start', comma-separated.")
  public String[] nodeOptions = {};

  @Option(
      names = "--without-cassandra",
      description = "Run the node with its local store only, and kill only the node.")
  public boolean withoutCassandra;

  @Option(
      names = "--report",
      description = "Markdown file whose measured section is replaced by these results.")
  public Path report;

  @Option(names = "--keep", description = "Keep the data folder even if there are no findings.")
  public boolean keep;

  /** Describes an option that is out of range, or returns null. */
  String problem() {
    if (rounds < 1 || seconds < 1 || clients < 1 || rowsPerSecond < clients) {
      return "--rounds, --seconds and --clients must be 1 or more, and --rows-per-second at least"
          + " --clients";
    }
    if (!kill.equals("mixed") && kind() == null) {
      return "--kill must be node, cassandra, both, node-twice or mixed";
    }
    return null;
  }

  /** The requested kind, or null for a random one in each round. */
  KillKind kind() {
    for (KillKind kind : KillKind.values()) {
      if (kind.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-').equals(kill)) {
        return kind;
      }
    }
    return null;
  }
}
