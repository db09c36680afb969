package io.tallystick.cli.command.common;

import io.tallystick.options.Console;
import io.tallystick.options.HelpOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of the engine's commands. {@link #call} returns the exit code. */
public abstract class ConsoleCommand implements Callable<Integer> {
  @Mixin final HelpOption help = new HelpOption();
  @Spec protected CommandSpec spec;

  private final Console console;

  protected ConsoleCommand(Console console) {
    this.console = console;
  }

  public final Console console() {
    return console;
  }

  public final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
