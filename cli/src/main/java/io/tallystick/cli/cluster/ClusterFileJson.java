package io.tallystick.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.Json;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodePeers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The JSON form of a {@link ClusterFile}. Pure. */
final class ClusterFileJson {
  /** Format version; any other is refused. */
  static final int VERSION = 1;

  private ClusterFileJson() {}

  static ObjectNode write(ClusterFile file) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("version", VERSION).put("java_options", file.javaOptions());
    ClusterFile.Cassandra cassandra = file.cassandra();
    ObjectNode own = json.putObject("cassandra");
    own.put("mode", cassandra.choice().mode().name().toLowerCase(Locale.ROOT));
    if (cassandra.choice().host() != null) {
      own.put("host", cassandra.choice().host()).put("port", cassandra.choice().port());
    }
    if (cassandra.isOwn()) {
      own.put("cql_port", cassandra.cqlPort()).put("storage_port", cassandra.storagePort());
    }
    cassandra.keeper().ifPresent(keeper -> process(own, keeper));
    ArrayNode nodes = json.putArray("nodes");
    for (ClusterFile.Node node : file.nodes()) {
      ObjectNode one = nodes.addObject();
      one.put("node", node.node()).put("http_port", node.httpPort());
      one.put("remoting", node.remoting().toString()).put("joined", node.joined());
      node.process().ifPresent(note -> process(one, note));
    }
    return json;
  }

  private static void process(ObjectNode json, ProcessNote process) {
    json.put("pid", process.pid()).put("started", process.started().toString());
  }

  /**
   * Reads a cluster's file.
   *
   * @param path of the file, for the error
   * @throws TallystickException {@code cluster_file_malformed}
   */
  static ClusterFile read(JsonNode json, Path path) {
    if (json == null || Json.number(json, "version") != VERSION) {
      throw malformed(path, "unsupported version; expected " + VERSION, null);
    }
    try {
      List<ClusterFile.Node> nodes = new ArrayList<>();
      for (JsonNode node : json.path("nodes")) {
        nodes.add(
            new ClusterFile.Node(
                NodePeers.number("node", Json.text(node, "node")),
                (int) Json.number(node, "http_port"),
                NodeAddress.parse("remoting", Json.text(node, "remoting")),
                node.path("joined").asBoolean(),
                process(node)));
      }
      JsonNode cassandra = json.path("cassandra");
      return new ClusterFile(
          new ClusterFile.Cassandra(
              choice(cassandra),
              (int) Json.number(cassandra, "cql_port"),
              (int) Json.number(cassandra, "storage_port"),
              process(cassandra)),
          Json.text(json, "java_options"),
          nodes);
    } catch (TallystickException | IllegalArgumentException | DateTimeParseException problem) {
      throw malformed(path, problem.getMessage(), problem);
    }
  }

  private static CassandraChoice choice(JsonNode json) {
    return switch (CassandraChoice.Mode.valueOf(Json.text(json, "mode").toUpperCase(Locale.ROOT))) {
      case CHILD -> CassandraChoice.child();
      case NONE -> CassandraChoice.none();
      case EXTERNAL ->
          CassandraChoice.external(Json.text(json, "host"), (int) Json.number(json, "port"));
    };
  }

  private static Optional<ProcessNote> process(JsonNode json) {
    return json.has("pid")
        ? Optional.of(
            new ProcessNote(Json.number(json, "pid"), Instant.parse(Json.text(json, "started"))))
        : Optional.empty();
  }

  private static TallystickException malformed(Path path, String why, Throwable cause) {
    return CommandError.CLUSTER_FILE_MALFORMED.error(
        path + " is not a valid cluster file: " + why, cause);
  }
}
