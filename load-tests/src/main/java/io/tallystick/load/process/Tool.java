package io.tallystick.load.process;

import io.tallystick.base.TallystickException;
import io.tallystick.options.WrongUsage;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Base class of the commands behind the scripts in {@code load-tests}. */
public abstract class Tool implements Callable<Integer> {
  protected static final int WRONG_USAGE = 2;

  @Spec CommandSpec spec;

  @Option(names = "--root", hidden = true, defaultValue = ".", description = "The checkout.")
  protected Path root;

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Where progress and tables go. */
  protected PrintWriter progress() {
    return out();
  }

  protected final void say(String line) {
    progress().println(line);
    progress().flush();
  }

  /** Numbers are formatted the same in every locale. */
  protected final void say(String format, Object... values) {
    say(String.format(Locale.ROOT, format, values));
  }

  protected final void report(TallystickException failure) {
    err().println(failure.code() + ": " + failure.getMessage());
  }

  /** Parses a command line and runs it. Returns the exit code. */
  public final int execute(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = new CommandLine(this).setOut(out).setErr(err);
    WrongUsage.reportBriefly(line);
    try {
      return line.execute(arguments);
    } finally {
      out.flush();
      err.flush();
    }
  }

  /** Runs it on the streams of this process, and exits. */
  public final void executeAndExit(String... arguments) {
    PrintWriter out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, false, StandardCharsets.UTF_8);
    System.exit(execute(out, err, arguments));
  }
}
