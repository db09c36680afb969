package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;

/** {@code cluster stop}. */
@Command(
    description = "Stop all nodes of a cluster, then its Cassandra. The data stays.",
    footer = {"", "Example:", "  ./tallystick cluster stop"})
public final class ClusterStopCommand extends ClusterWork {

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    boolean ran = control.file().isRunning();
    control.stop(console()::tell);
    out().println(ran ? "Stopped." : "The cluster is not running.");
    return ExitCode.DONE;
  }
}
