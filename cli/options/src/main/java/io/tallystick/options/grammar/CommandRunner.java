package io.tallystick.options.grammar;

import io.tallystick.base.TerminalText;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ExplainedFailure;
import io.tallystick.options.Failure;
import io.tallystick.options.Invocation;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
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
 * Runs the commands of the engine and of every program. It translates released spellings, reports
 * failures as text or JSON, and checks that the output was written. It never ends the process and
 * keeps no state between commands.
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
    return executeLiterally(withArgumentFiles(typed));
  }

  /**
   * Runs a command whose arguments come from another user, who must not read files through them.
   */
  public int executeLiterally(List<String> typed) {
    try {
      if (typed.equals(List.of(Spelling.HELP, HelpPages.EXIT_CODES))) {
        HelpPages.exitCodes().print(console.out());
        return ExitCode.DONE;
      }
      OptionOrder order = OptionOrder.of(grammar, typed);
      order.warnings().forEach(warning -> console.err().println("warning: " + warning));
      return run(order.arguments());
    } finally {
      console.out().flush();
      console.err().flush();
    }
  }

  public Grammar grammar() {
    return grammar;
  }

  /** All commands under their current names, for completion and the reference. */
  public CommandLine commands() {
    return assemble(List.of());
  }

  /**
   * Parses arguments of any release without running the command or asking a server.
   *
   * @return the result for the last word
   * @throws ParameterException if they are invalid
   */
  public ParseResult parse(String... typed) {
    List<String> ordered = OptionOrder.of(grammar, List.of(typed)).arguments();
    return parse(firstValid(Spelling.of(grammar, ordered).candidates()));
  }

  private ParseResult parse(List<String> arguments) {
    return deepest(assemble(arguments).parseArgs(arguments.toArray(String[]::new)));
  }

  /** A file may contain a released spelling, so it is read before the command is known. */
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

  private List<String> choose(Spelling spelling) {
    for (List<String> lookup : spelling.lookups()) {
      if (command(lookup).orElse(this) instanceof Lookup record && record.exists()) {
        List<String> path = grammar.find(spelling.candidates().get(0)).path();
        console
            .err()
            .printf(
                "This is the %s named %s. To run the command %s instead, add %s at the end.%n",
                path.get(0), path.get(1), String.join(" ", path), Spelling.END_OF_OPTIONS);
        return lookup;
      }
    }
    return firstValid(spelling.candidates());
  }

  private List<String> firstValid(List<List<String>> candidates) {
    int last = candidates.size() - 1;
    return candidates.subList(0, last).stream()
        .filter(arguments -> command(arguments).isPresent())
        .findFirst()
        .orElse(candidates.get(last));
  }

  /** The command with its options set; empty if the arguments are invalid. */
  private Optional<Object> command(List<String> arguments) {
    try {
      return Optional.of(parse(arguments).commandSpec().userObject());
    } catch (ParameterException invalid) {
      return Optional.empty();
    }
  }

  private int run(List<String> ordered) {
    Spelling spelling = Spelling.of(grammar, ordered);
    // Parsing may fail before the option is read.
    boolean asJson = ordered.contains(JSON);
    FailureReport applicable = report;
    try {
      List<String> arguments = choose(spelling);
      ParseResult parsed = assemble(arguments).parseArgs(arguments.toArray(String[]::new));
      asJson = deepest(parsed).hasMatchedOption(JSON) || deepest(parsed).unmatched().contains(JSON);
      if (deepest(parsed).commandSpec().userObject() instanceof FailureReport own) {
        applicable = own;
      }
      return checkOutput(new CommandLine.RunLast().execute(parsed), applicable);
    } catch (ParameterException e) {
      return reportUsage(e, Spelling.withoutHelp(ordered), asJson);
    } catch (RuntimeException | Error e) {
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

  private int reportUsage(ParameterException thrown, List<String> arguments, boolean asJson) {
    Failure usage = UsageErrors.explain(thrown, grammar, arguments);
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
