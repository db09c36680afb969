package io.tallystick.load.cost;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Ports;
import io.tallystick.load.driver.DriverFigures;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Starts a node of a variant on a new folder, runs the load driver against it, and removes the
 * folder.
 */
final class NodeMeasurement implements CostBench.Measurement {

  private final CostOptions options;
  private final long seed;
  private final CostNodes nodes;
  private final Path folder;

  /**
   * @param folder contains each node's data while it runs, and the nodes' output
   */
  NodeMeasurement(CostOptions options, long seed, CostNodes nodes, Path folder) {
    this.options = options;
    this.seed = seed;
    this.nodes = nodes;
    this.folder = folder;
  }

  @Override
  public CostRun measure(Variant variant, int repetition) throws IOException {
    Path data = folder.resolve("data");
    Path output = folder.resolve(repetition + "-" + variant.title().replace(' ', '-') + ".log");
    String log = "; see " + output.toAbsolutePath();
    Files.createDirectories(folder);
    JsonNode figures;
    try (NodeProcess node =
        NodeProcess.start(
                nodes.command(variant),
                data,
                Ports.free(options.port),
                output,
                CostNodes.arguments(variant))
            .requireReady()) {
      OptionalLong cassandra = ProcFs.cassandraOf(node.pid());
      Required.that(
          cassandra.isEmpty() == (variant == Variant.JOURNAL_OFF),
          "journal_not_as_asked",
          variant.title() + ", but its Cassandra is " + cassandra + log);
      figures = drive(node, log);
      Required.that(node.stop().isPresent(), "node_not_stopped", "it is still running" + log);
      Required.that(
          cassandra.isEmpty()
              || Programs.awaitGone(cassandra.getAsLong(), NodeProcess.STOP_MS_MAX) >= 0,
          "cassandra_not_stopped",
          "its Cassandra is still running" + log);
    }
    FileTree.remove(data);
    return new CostRun(variant, repetition, figures);
  }

  private JsonNode drive(NodeProcess node, String log) throws IOException {
    return DriverFigures.ofAllCreated(
        List.of(
            "--url",
            node.url().toString(),
            "--scenario",
            options.scenario,
            "--seconds",
            Integer.toString(options.runs.seconds),
            "--warm-up",
            Integer.toString(options.runs.warmUpSeconds),
            "--seed",
            Long.toString(seed)),
        log);
  }
}
