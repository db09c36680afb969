package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.CassandraSupervisor;
import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;

/** {@code cluster keep-cassandra}: started by {@code cluster start}, hidden from users. */
@Command(
    description = "Run the Cassandra of a cluster until it is stopped or no node is left.",
    footer = {"", "Example:", "  ./tallystick cluster keep-cassandra --data data/cluster"})
public final class ClusterKeepCassandraCommand extends ClusterWork {

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    new CassandraSupervisor(control.folder(), text -> console().tell("Cassandra: " + text)).run();
    return ExitCode.DONE;
  }
}
