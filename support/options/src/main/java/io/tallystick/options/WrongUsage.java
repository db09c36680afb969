package io.tallystick.options;

import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports wrong usage in two lines: the whole help would hide the problem. */
public final class WrongUsage {
  private WrongUsage() {}

  /**
   * Sets this report for a command line and the subcommands that it has, and gives {@linkplain
   * InternalErrors internal errors} their own exit code.
   */
  public static void reportBriefly(CommandLine line) {
    line.setParameterExceptionHandler((problem, arguments) -> report(problem));
    InternalErrors.separate(line);
  }

  private static int report(ParameterException problem) {
    CommandLine command = problem.getCommandLine();
    PrintWriter err = command.getErr();
    err.println(problem.getMessage());
    UnmatchedArgumentException.printSuggestions(problem, err);
    err.println("See: ./" + command.getCommandSpec().qualifiedName() + " --help");
    err.flush();
    return ExitCode.USAGE;
  }
}
