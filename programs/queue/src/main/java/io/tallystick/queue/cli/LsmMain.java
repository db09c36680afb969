package io.tallystick.queue.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.options.Failure;
import io.tallystick.options.InternalErrors;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
  private static final String JSON = "--json";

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
    CommandLine root = create(out, err);
    if (arguments.length == 0) {
      root.usage(err);
      return CommandLine.ExitCode.USAGE;
    }
    return root.execute(arguments);
  }

  /** Assembles the commands. */
  public static CommandLine create(PrintWriter out, PrintWriter err) {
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
    root.setParameterExceptionHandler(
        (thrown, given) -> print(Failure.usage(thrown), err, List.of(given).contains(JSON)));
    root.setExecutionExceptionHandler(
        (thrown, command, parsed) ->
            print(explain(thrown), err, command.getParseResult().hasMatchedOption(JSON)));
    InternalErrors.separate(root);
    return root;
  }

  /** These messages have one line, so a line break in one comes from the input. */
  private static int print(Failure failure, PrintWriter err, boolean asJson) {
    String message = asJson ? failure.message() : TerminalText.of(failure.message());
    return failure.withText(message, failure.next()).print(err, asJson);
  }

  private static Failure explain(Exception thrown) {
    Failure failure = Failure.of(thrown);
    if (thrown instanceof TallystickException ours) {
      // No server is involved, so none can be unreachable.
      int exitCode = ours.kind() == ErrorKind.INTERNAL ? failure.exitCode() : Failure.REFUSED;
      return failure.withText(place(ours) + ours.getMessage(), "").withExitCode(exitCode);
    }
    String message =
        switch (failure.code()) {
          case Failure.FILE_NOT_FOUND -> "There is no file or folder " + thrown.getMessage() + ".";
          case Failure.FILE_NOT_ACCESSIBLE -> "No permission for " + thrown.getMessage() + ".";
          default -> thrown.toString();
        };
    return failure.withText(message, "");
  }

  /** The refused input as a prefix of the message, such as {@code payment 3, amount "x": }. */
  private static String place(TallystickException failure) {
    String payment =
        failure.row() == TallystickException.NO_ROW ? "" : "payment " + (failure.row() + 1);
    String field = failure.field() == null ? "" : failure.field();
    String value = failure.value() == null ? "" : " \"" + failure.value() + "\"";
    String comma = payment.isEmpty() || field.isEmpty() ? "" : ", ";
    String place = payment + comma + field + value;
    return place.isEmpty() ? "" : place + ": ";
  }
}
