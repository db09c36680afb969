package io.tallystick.cli.command.node;

import io.tallystick.cli.command.common.CassandraOption;
import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.cli.command.common.ConfigOption;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.config.NodeOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of a node started by this process. */
public final class NodeOption extends CommandOptions {
  private static final int PORT_MAX = 65_535;

  @Mixin final DataOption data = new DataOption();
  @Mixin final CassandraOption cassandra = new CassandraOption();

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "" + NodeOptions.DEFAULT_PORT,
      description = "HTTP port; 0 selects a free one (default: ${DEFAULT-VALUE}).")
  int port;

  /** A single node with default settings. */
  public NodeOptions options(boolean clean) {
    return NodeOptions.single(
        data.folder(), NodeOptions.DEFAULT_HOST, port(), cassandra.choice(), clean);
  }

  /** A node with its place in the cluster and the operator's settings. */
  public NodeOptions options(PlaceOption place, ConfigOption config) {
    return new NodeOptions(
        data.folder(),
        NodeOptions.DEFAULT_HOST,
        port(),
        cassandra.choice(),
        false,
        place.place(),
        config.file());
  }

  private int port() {
    if (port < 0 || port > PORT_MAX) {
      throw usage("--port takes 0 to " + PORT_MAX);
    }
    return port;
  }
}
