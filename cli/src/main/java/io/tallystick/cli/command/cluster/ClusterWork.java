package io.tallystick.cli.command.cluster;

import io.tallystick.base.process.Launcher;
import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterFolder;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.cli.command.common.DefaultFolder;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.client.ClientConfig;
import io.tallystick.client.ClientOptions;
import io.tallystick.options.Invocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Base class of commands that manage a cluster on this machine. */
abstract class ClusterWork extends ConsoleCommand {
  static final String DEFAULT_FOLDER = "data/cluster";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "The cluster's folder, relative to the current one (default: ./" + DEFAULT_FOLDER + ").")
  Path data;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "An operator's private key, if the nodes require signed requests (default: environment variable TALLYSTICK_KEY).")
  Path key;

  final ClusterFolder folder() {
    return new ClusterFolder(
        DataOption.folder(
            data == null ? DefaultFolder.forCommand(spec).of(DEFAULT_FOLDER) : data, spec));
  }

  /** {@code --data DIR} unless the folder is the default, for commands shown to the user. */
  final String dataShown() {
    return data == null ? "" : " --data " + data;
  }

  @Override
  public final Integer call() {
    ClusterControl control = new ClusterControl(folder(), Launcher::ofThisProcess);
    try (ClusterProbe probe = new ClusterProbe(this::credentials)) {
      return run(control, probe);
    }
  }

  private ClientOptions credentials(URI node) {
    Invocation invocation = Invocation.of(spec);
    Optional<Path> file =
        Optional.ofNullable(key)
            .or(() -> ClientConfig.load(invocation.environment()).get("key").map(invocation::path));
    try {
      return file.isEmpty() ? ClientOptions.of(node) : ClientOptions.of(node).signedBy(file.get());
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /** Runs the command; returns the exit code. */
  abstract int run(ClusterControl control, ClusterProbe probe);

  /** A consumer that shows the current step. */
  static Consumer<String> on(ProgressLine line) {
    return text -> line.update(() -> text);
  }
}
