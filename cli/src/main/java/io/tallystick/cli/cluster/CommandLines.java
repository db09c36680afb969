package io.tallystick.cli.cluster;

import io.tallystick.config.CassandraChoice;
import java.util.ArrayList;
import java.util.List;

/** The launcher's arguments for a cluster's processes. */
final class CommandLines {
  private CommandLines() {}

  static List<String> node(ClusterFolder folder, ClusterFile file, ClusterFile.Node node) {
    List<String> line = new ArrayList<>(List.of("start"));
    line.addAll(List.of("--data", folder.node(node.node()).toString()));
    line.addAll(List.of("--port", Integer.toString(node.httpPort())));
    line.addAll(List.of("--node", Integer.toString(node.node())));
    line.addAll(List.of("--peers", file.peers().toString()));
    line.addAll(List.of("--config", folder.settings().toString()));
    if (node.joined()) {
      line.add("--join");
    }
    CassandraChoice cassandra = file.cassandra().address();
    if (cassandra.mode() == CassandraChoice.Mode.NONE) {
      line.add("--without-cassandra");
    } else {
      line.addAll(List.of("--cassandra", cassandra.host() + ":" + cassandra.port()));
    }
    return line;
  }

  /** The supervisor of the cluster's Cassandra. */
  static List<String> cassandraKeeper(ClusterFolder folder) {
    return List.of("cluster", "keep-cassandra", "--data", folder.root().toString());
  }
}
