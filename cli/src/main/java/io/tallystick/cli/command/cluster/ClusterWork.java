package io.tallystick.cli.command.cluster;

import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.base.process.Launcher;
import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.cli.cluster.ClusterFolder;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.cli.command.common.DefaultFolder;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.options.Console;
import io.tallystick.options.HelpOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of commands that manage a cluster on this machine. */
abstract class ClusterWork extends ConsoleCommand {
  static final String DEFAULT_FOLDER = "data/cluster";


  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "The cluster's folder, relative to the current one (default: ./" + DEFAULT_FOLDER + ").")
  Path data;



  ClusterWork(Console console) {
    super(console);
  }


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
    try (ClusterProbe probe = new ClusterProbe()) {
      return run(control, probe);
    }
  }

  /** Runs the command; returns the exit code. */
  abstract int run(ClusterControl control, ClusterProbe probe);

  /** A line that is redrawn during a wait. */
  final ProgressLine progress() {
    return new ProgressLine(console(), System::nanoTime);
  }

  /** A consumer that shows the current step. */
  static Consumer<String> on(ProgressLine line) {
    return text -> line.update(() -> text);
  }

}
