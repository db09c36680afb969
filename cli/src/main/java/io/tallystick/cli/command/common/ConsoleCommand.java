package io.tallystick.cli.command.common;

import io.tallystick.cli.console.ProgressLine;
import io.tallystick.options.Console;
import io.tallystick.options.HelpOption;
import io.tallystick.options.Invocation;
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

  public final Console console() {
    return Invocation.of(spec).console();
  }

  /** For results. */
  public final PrintWriter out() {
    return console().out();
  }

  /** For progress, warnings and refusals. */
  public final PrintWriter err() {
    return console().err();
  }

  /** A line that is redrawn during a wait. */
  protected final ProgressLine progress() {
    return new ProgressLine(console(), System::nanoTime);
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
