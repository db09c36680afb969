package io.tallystick.cli.command.cluster;

import io.tallystick.base.ErrorKind;
import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterFile;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.command.common.OutputOption;
import io.tallystick.cli.command.recovery.Shorthands;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.error.CommandError;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.options.Shorthand;
import io.tallystick.recovery.options.Until;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.NodeFolder;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cluster rebuild}. */
@Command(
    description = {
      "Shorthand for recover --new-epoch --apply on the first node, with all other nodes given up."
          + " It reads the journal in Cassandra. First stop the cluster and move the folders node-1,"
          + " node-2, … away; do not delete them. At the next start the other nodes copy the data."
    },
    footer = {"", "Example:", "  ./tallystick cluster rebuild && ./tallystick cluster start"})
public final class ClusterRebuildCommand extends ClusterWork {
  @Mixin final OutputOption output = new OutputOption();

  private final Supplier<NodeLauncher> launcher;

  public ClusterRebuildCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  protected int run(ClusterControl control, ClusterProbe probe) {
    ClusterFile file = control.file();
    requireLost(control, file);
    int first = file.nodes().get(0).node();
    // The operator has moved every folder away, which names the loss.
    EpochConsent consent =
        new EpochConsent(
            new NodeOptions.Place(first, NodeRole.LEDGER, file.peers(), false, null),
            true,
            file.peers().addresses().keySet());
    NodeOptions node =
        new NodeOptions(
            control.folder().node(first),
            NodeOptions.DEFAULT_HOST,
            NodeOptions.DEFAULT_PORT,
            file.cassandra().address(),
            consent.place(),
            Optional.of(control.folder().settings()));
    RecoverOptions options =
        RecoverOptions.of(Shorthand.FROM_JOURNAL, node, List.of(), Until.END, consent, true);
    control.asNode(
        first,
        () -> {
          try (ProgressLine progress = progress()) {
            control.startCassandra(() -> progress.update(() -> "Cassandra: starting"));
          }
          Shorthands.recover(launcher.get(), options, console(), output);
        });
    err().println("The other nodes of a local cluster require no recovery: they copy the data.");
    err().println("Next: ./tallystick cluster start" + dataShown());
    return ExitCode.DONE;
  }

  private static void requireLost(ClusterControl control, ClusterFile file) {
    if (file.cassandra().choice().mode() == CassandraChoice.Mode.NONE) {
      throw RecoveryError.JOURNAL_MISSING
          .as(ErrorKind.UNPROCESSABLE)
          .error("This cluster has no Cassandra to rebuild from.");
    }
    if (file.anyNodeRuns()) {
      throw CommandError.CLUSTER_RUNS.error(
          "A node of the cluster is running: stop all nodes, or restart the lost ones.");
    }
    for (ClusterFile.Node node : file.nodes()) {
      NodeFolder folder = new NodeFolder(control.folder().node(node.node()));
      if (Files.exists(folder.identity())) {
        throw StorageError.DATA_FOLDER_NOT_EMPTY.error(
            "The folder "
                + folder.root()
                + " holds data. A surviving node restores the others when it starts. "
                + "To rebuild all of them, first move the nodes' folders away; do "
                + "not delete them.");
      }
    }
  }
}
