package io.tallystick.program.cli;

import io.tallystick.base.TerminalText;
import io.tallystick.tables.TextTable;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command of a program. It states its result twice, with {@code print} for people and with {@link
 * #printJson} for programs; {@code --json} decides which of them is written.
 */
public abstract class ProgramCommand implements Callable<Integer> {
  public static final int DONE = 0;
  public static final int REFUSED = 1;

  @Spec protected CommandSpec spec;

  /** Set by {@link ProgramContext#verb}, before picocli sets the options. */
  protected ProgramContext context;

  protected final boolean isJson() {
    return spec.findOption("--json") != null && spec.findOption("--json").<Boolean>getValue();
  }

  /** With {@code --json}, prints a record or a list; see {@link ProgramJson}. */
  protected final void printJson(Object answer) {
    if (isJson()) {
      context.out().println(ProgramJson.pretty(answer));
    }
  }

  /** Without {@code --json}, prints one line, with control characters escaped. */
  protected final void print(String line) {
    if (!isJson()) {
      context.out().println(TerminalText.of(line));
    }
  }

  /** Without {@code --json}, prints a table. */
  protected final void print(TextTable table) {
    if (!isJson()) {
      table.print(context.out());
    }
  }

  /** Prints rows that are the whole result, as a table or as JSON. */
  protected final void print(Listing<?> rows) {
    if (isJson()) {
      printJson(rows);
    } else {
      print(rows.table());
    }
  }

  /** The same, with a line in place of a table without rows. */
  protected final void print(Listing<?> rows, String none) {
    if (rows.isEmpty() && !isJson()) {
      print(none);
    } else {
      print(rows);
    }
  }

  /** Prints a warning apart from the results, with control characters escaped. */
  protected final void warn(String line) {
    context.err().println("warning: " + TerminalText.of(line));
  }

  /** A usage error of this command. */
  protected final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), TerminalText.of(message));
  }

  /** Fails with a usage error unless the arguments follow a rule. */
  protected final void require(boolean holds, String rule) {
    if (!holds) {
      throw usage(rule);
    }
  }

  /** The value of an option, which must be in an inclusive range. */
  protected final int within(String option, long value, int low, int high) {
    require(value >= low && value <= high, option + " takes " + low + " to " + high);
    return (int) value;
  }
}
