package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.cluster.NodeRestart;
import io.tallystick.cli.command.common.NodeNumber;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.format.Quantities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cluster restart}. */
@Command(
    description =
        "Restart a node, or start it if it is not running, and wait until it has caught up.",
    footer = {"", "Example:", "  ./tallystick cluster restart 1"})
public final class ClusterRestartCommand extends ClusterWork {
  @Mixin public final NodeNumber node = new NodeNumber();

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    int number = node.value();
    long start = System.nanoTime();
    try (ProgressLine progress = progress()) {
      new NodeRestart(control, probe).run(number, on(progress));
    }
    out()
        .println(
            "Node "
                + number
                + " is back and has caught up ("
                + Quantities.duration(System.nanoTime() - start)
                + ").");
    return ExitCode.DONE;
  }
}
