package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.load.common.TemporaryNodeSettings;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of the nodes that a run without {@code --url} starts. */
final class TemporaryNodeOptions {
  @Option(
      names = "--without-cassandra",
      description = "Start the temporary node without Cassandra. Not with --url.")
  boolean withoutCassandra;

  @Option(
      names = "--signed",
      description =
          "The temporary node requires signed requests, and a temporary operator's key signs them."
              + " With --url use --key.")
  boolean signed;

  @Option(
      names = "--serve",
      description =
          "Send no load: start the temporary nodes, print the options with which Gatling reaches"
              + " them, and run until Ctrl-C.")
  boolean serve;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of temporary nodes, 1 or 3. Three form a cluster, with the load on its leader"
              + " (default: the scenario's).")
  Integer nodes;

  @Option(
      names = "--spread",
      description = "Spread the load over all three temporary nodes instead of only the leader.")
  boolean spread;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Settings file of the temporary nodes, as for start.")
  Path config;

  @Option(
      names = "--node-java-options",
      paramLabel = "OPTIONS",
      description =
          "JVM options of the temporary nodes, separated by spaces. TALLYSTICK_JAVA_OPTS is for the"
              + " driver.")
  String javaOptions;

  List<String> javaOptions() {
    return settings().javaOptions();
  }

  private TemporaryNodeSettings settings() {
    return TemporaryNodeSettings.of(config, javaOptions);
  }

  /** Adds the settings that were given to a report's facts about the server. */
  ObjectNode describe(ObjectNode server) {
    if (config != null) {
      server.put("config", config.toString());
    }
    return javaOptions().isEmpty()
        ? server
        : server.put("java_options", String.join(" ", javaOptions()));
  }

  /** Whether both start the same processes, given the same number of nodes. */
  boolean startsSameAs(TemporaryNodeOptions other) {
    return withoutCassandra == other.withoutCassandra && settings().equals(other.settings());
  }

  /** Why this number of nodes cannot start with these options, or null. */
  String problem(int count) {
    if (spread && count == 1) {
      return "--spread requires a cluster: add --nodes 3";
    }
    return settings().problem().orElse(null);
  }

  /** Why these options contradict {@code --url}, or null. */
  String problemWithUrl() {
    if (config != null || javaOptions != null) {
      return "--config and --node-java-options are only for temporary nodes: configure the servers"
          + " of --url where they start";
    }
    return spread ? "--spread is only for temporary nodes: list every node in --url instead" : null;
  }
}
