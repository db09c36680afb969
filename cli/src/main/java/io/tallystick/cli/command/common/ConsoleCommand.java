package io.tallystick.cli.command.common;

import io.tallystick.options.Console;
import io.tallystick.options.HelpOption;
import java.io.PrintWriter;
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

  /** For results. */
  public final PrintWriter out() {
    return console.out();
  }

  /** For progress, warnings and refusals. */
  public final PrintWriter err() {
    return console.err();
  }

  /** Fails with a usage error unless an option's value is in an inclusive range. */
  public final void requireRange(String option, long value, long low, long high) {
    if (value < low || value > high) {
      throw usage(option + " takes " + low + " to " + high);
    }
  }

  public final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
