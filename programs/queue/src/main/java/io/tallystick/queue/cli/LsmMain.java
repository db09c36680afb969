package io.tallystick.queue.cli;

import io.tallystick.options.InternalErrors;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of {@code ./tallystick lsm}. */
@Command(
    name = "lsm",
    description = {
      "Liquidity-saving algorithms: which waiting payments can settle together.",
      "Works on files; no server is required."
    },
    subcommandsRepeatable = false)
public final class LsmMain {
  @CommandLine.Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  private LsmMain() {}

  public static void main(String[] arguments) {
    InternalErrors.guardMainThread();
    PrintWriter out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int exitCode = run(out, err, arguments);
    out.flush();
    System.exit(exitCode);
  }

  /**
   * Runs one command line: 0 is done, 1 refused, 2 a wrong command line, 12 an internal error.
   *
   * @param out results
   * @param err failures and notes
   */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine root =
        new CommandLine(new LsmMain())
            .addSubcommand(new SolveCommand())
            .addSubcommand(new GenerateCommand())
            .addSubcommand(new ChartCommand());
    root.setCommandName("tallystick lsm");
    root.setOut(out);
    root.setErr(err);
    root.setUsageHelpAutoWidth(true);
    root.setCaseInsensitiveEnumValuesAllowed(true);
    root.setParameterExceptionHandler((failure, given) -> Problems.tellUsage(failure, given));
    root.setExecutionExceptionHandler(
        (failure, command, parsed) -> Problems.tell(failure, command));
    InternalErrors.separate(root);
    if (arguments.length == 0) {
      root.usage(err);
      return CommandLine.ExitCode.USAGE;
    }
    return root.execute(arguments);
  }
}
