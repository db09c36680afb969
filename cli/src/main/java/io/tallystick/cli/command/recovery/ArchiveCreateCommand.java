package io.tallystick.cli.command.recovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Invocation;
import java.nio.file.Path;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code archive create}. */
@Command(
    description = {
      "Let a node that has had an archive begin a new one in an empty folder. Mount the folder's"
          + " disk first, and run this as the node's user. The node may be running.",
      "If the node's copy in S3 has the former archive, the node fills the folder from it."
    },
    footer = {"", "Example:", "  ./tallystick archive create /mnt/archive"})
public final class ArchiveCreateCommand extends ResultCommand {

  @Parameters(paramLabel = "DIR", description = "The folder; created if it is missing.")
  String folder;

  private final Supplier<NodeLauncher> launcher;

  public ArchiveCreateCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    if (folder.isEmpty() || folder.contains("://")) {
      throw usage("DIR must be a folder; a new copy only requires an empty prefix");
    }
    Path path = Invocation.of(spec).path(folder).toAbsolutePath().normalize();
    launcher.get().allowNewArchive(path);
    output.print(
        JsonNodeFactory.instance.objectNode().put("folder", path.toString()),
        () -> out().println("A node with --archive " + path + " now begins a new archive there."));
    return ExitCode.DONE;
  }
}
