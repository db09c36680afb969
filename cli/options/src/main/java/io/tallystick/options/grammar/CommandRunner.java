package io.tallystick.options.grammar;

import io.tallystick.base.TerminalText;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ExplainedFailure;
import io.tallystick.options.Failure;
import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.Grammar.Place;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs the commands of the engine and of every program. It reports failures as text or JSON, and
 * checks that the output was written. It never ends the process and keeps no state between
 * commands.
 */
public final class CommandRunner {
  /** Set to 1 to print the stack trace of a failure. */
  private static final String TRACE_VARIABLE = "TALLYSTICK_TRACE";

  private static final String JSON = "--json";

  /** Exit codes that rely on the output. Any other already reports a failure. */
  private static final Set<Integer> RESULTS =
      Set.of(ExitCode.DONE, ExitCode.REFUSED, ExitCode.WAITS);

  private final Grammar grammar;
  private final FailureReport report;
  private final Invocation invocation;
  private final Console console;

  public CommandRunner(Grammar grammar, FailureReport report, Invocation invocation) {
    this.grammar = grammar;
    this.report = report;
    this.invocation = invocation;
    this.console = invocation.console();
  }

  /** Runs one command and returns its {@link ExitCode}. {@code @FILE} adds a file's arguments. */
  public int execute(String... typed) {
    return execute(withArgumentFiles(typed), /* isInsideServer= */ false);
  }

  /**
   * Runs a command inside a server. Its arguments come from another user, who must not read files
   * through them. An {@link Error} is thrown on, since the server must not carry on.
   */
  public int executeInsideServer(List<String> typed) {
    return execute(typed, /* isInsideServer= */ true);
  }

  private int execute(List<String> typed, boolean isInsideServer) {
    try {
      if (typed.equals(List.of(HelpPages.HELP, HelpPages.EXIT_CODES))) {
        HelpPages.exitCodes().print(console.out());
        return ExitCode.DONE;
      }
      return run(OptionOrder.of(grammar, typed), isInsideServer);
    } finally {
      console.out().flush();
      console.err().flush();
    }
  }

  public Grammar grammar() {
    return grammar;
  }

  /** All commands, for completion and the reference. */
  public CommandLine commands() {
    return assemble(List.of());
  }

  /**
   * Parses arguments without running the command.
   *
   * @return the result for the last word
   * @throws ParameterException if they are invalid
   */
  public ParseResult parse(String... typed) {
    return deepest(parse(OptionOrder.of(grammar, List.of(typed))));
  }

  private ParseResult parse(List<String> ordered) {
    List<String> arguments = untilUnknownWord(withHelpAsOption(ordered));
    return assemble(arguments).parseArgs(arguments.toArray(String[]::new));
  }

  private static List<String> withHelpAsOption(List<String> arguments) {
    return arguments.indexOf(HelpPages.HELP) == 0
        ? Grammar.joined(arguments.subList(1, arguments.size()), List.of("--help"))
        : arguments;
  }

  /** Before {@code --help}, picocli would overlook a word that is no command. */
  private List<String> untilUnknownWord(List<String> arguments) {
    Place known = grammar.find(arguments);
    int next = known.path().size();
    boolean isUnknown =
        known.word() instanceof Noun
            && next < arguments.size()
            && !arguments.get(next).startsWith("-");
    return isUnknown ? arguments.subList(0, next + 1) : arguments;
  }

  /** A file may contain the command's words, so it is read before the command is known. */
  private static List<String> withArgumentFiles(String... typed) {
    if (Stream.of(typed).noneMatch(argument -> argument.startsWith("@"))) {
      return List.of(typed);
    }
    return new CommandLine(CommandSpec.create())
        .setUnmatchedArgumentsAllowed(true)
        .parseArgs(typed)
        .expandedArgs();
  }

  private CommandLine assemble(List<String> arguments) {
    return new Assembly(grammar, invocation, arguments).build();
  }

  private int run(List<String> ordered, boolean isInsideServer) {
    // Parsing may fail before the option is read.
    boolean asJson = ordered.contains(JSON);
    FailureReport applicable = report;
    try {
      ParseResult parsed = parse(ordered);
      asJson = deepest(parsed).hasMatchedOption(JSON) || deepest(parsed).unmatched().contains(JSON);
      if (deepest(parsed).commandSpec().userObject() instanceof FailureReport own) {
        applicable = own;
      }
      return checkOutput(new CommandLine.RunLast().execute(parsed), applicable);
    } catch (ParameterException e) {
      return reportUsage(e, asJson);
    } catch (RuntimeException | Error e) {
      if (isInsideServer && unwrap(e) instanceof Error fatal) {
        throw fatal;
      }
      Failure failure = applicable.explain(unwrap(e));
      console.err().println(asJson ? failure.json() : applicable.text(failure));
      if ("1".equals(invocation.environment().get(TRACE_VARIABLE))) {
        e.printStackTrace(console.err());
      }
      return failure.exitCode();
    }
  }

  private int checkOutput(int exitCode, FailureReport applicable) {
    if (!console.out().checkError() || !RESULTS.contains(exitCode)) {
      return exitCode;
    }
    if (console.piped().getAsBoolean()) {
      return exitCode == ExitCode.DONE ? applicable.exitCodeIfReaderLeft() : exitCode;
    }
    throw new ExplainedFailure(
        Failure.outputLost(outcome(exitCode), "Free some space, or send the output elsewhere."));
  }

  private static String outcome(int exitCode) {
    return switch (exitCode) {
      case ExitCode.DONE -> "The command itself succeeded: any booking or change was made.";
      case ExitCode.WAITS -> "The request is waiting for approvals.";
      default -> "The command itself ended with exit code " + exitCode + ".";
    };
  }

  private int reportUsage(ParameterException thrown, boolean asJson) {
    Failure usage = UsageErrors.explain(thrown, grammar);
    if (asJson) {
      console.err().println(usage.json());
    } else {
      console.err().println("tallystick: " + TerminalText.ofLines(usage.message()));
      UnmatchedArgumentException.printSuggestions(thrown, console.err());
      console.err().println(usage.next());
    }
    return usage.exitCode();
  }

  private static Throwable unwrap(Throwable thrown) {
    boolean isWrapper =
        thrown instanceof ExecutionException
            || thrown instanceof CompletionException
            || thrown instanceof UncheckedIOException;
    return isWrapper && thrown.getCause() != null ? unwrap(thrown.getCause()) : thrown;
  }

  private static ParseResult deepest(ParseResult parsed) {
    return parsed.hasSubcommand() ? deepest(parsed.subcommand()) : parsed;
  }
}
