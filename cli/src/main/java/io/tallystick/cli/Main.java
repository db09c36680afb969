package io.tallystick.cli;

import io.tallystick.cli.command.CommandTree;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.options.JsonPreload;
import io.tallystick.options.OutOfMemoryExit;
import io.tallystick.options.ProcessExit;
import io.tallystick.options.grammar.CommandRunner;
import java.util.function.Supplier;

/** The entry point of {@code ./tallystick}. */
public final class Main {
  private final CommandRunner commands;

  /**
   * @param launcher evaluated only by commands that run a node, so that client commands load none
   *     of its classes
   */
  public Main(Console console, Supplier<NodeLauncher> launcher) {
    this.commands = CommandTree.create(Invocation.ofProcess(console), launcher);
  }

  /** Runs a command line; returns its {@link ExitCode}. */
  public int run(String... arguments) {
    return commands.execute(arguments);
  }

  /** Runs a command line inside another process; returns its {@link ExitCode}. */
  public static int run(Invocation invocation, String... arguments) {
    return CommandTree.create(invocation, Main::launcher).execute(arguments);
  }

  public static void main(String[] arguments) {
    InternalErrors.guardThreads();
    JsonPreload.start();
    OutOfMemoryExit.install();
    ProcessExit.with(run(Invocation.ofProcess(Console.system()), arguments));
  }

  private static NodeLauncher launcher() {
    return new EmbeddedLauncher();
  }
}
