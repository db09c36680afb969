package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.command.common.NodeNumber;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cluster kill}. */
@Command(
    description = "Kill a node's process (SIGKILL), as a power cut would. Its data stays.",
    footer = {"", "Example:", "  ./tallystick cluster kill 1"})
public final class ClusterKillCommand extends ClusterWork {
  @Mixin public final NodeNumber node = new NodeNumber();

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    int number = node.value();
    long pid = control.killNode(number);
    out().println("Killed node " + number + " (process " + pid + ").");
    return ExitCode.DONE;
  }
}
