package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterFile;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.cluster.ClusterStatusText;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.cli.command.common.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cluster status}. */
@Command(
    description = {
      "Show the state of each node: role, settled, applied and journalled heights, hash of the"
          + " newest batch, and number of settled batches still to apply.",
      "Exits with 0 if all nodes respond and one leads, 3 if none responds, otherwise 1."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick cluster status",
      "  ./tallystick cluster status --json"
    })
public final class ClusterStatusCommand extends ClusterWork {
  @Mixin final OutputOption output = new OutputOption();

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    ClusterFile file = control.file();
    ClusterView view = probe.look(file);
    ClusterStatusText text = new ClusterStatusText(control.folder(), file, view);
    output.print(text.toJson(), () -> text.print(out()));
    return view.exitCode();
  }
}
