package io.tallystick.program.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Verb.verb;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.options.Failure;
import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.program.ledger.Ops;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

/** Messages and exit codes of failed commands. */
class FailuresTest {
  private static final String REMEDY = "Set TALLYSTICK_JAVA_OPTS=-Xmx2g and run the command again";

  @Command(name = "fx")
  private record Failing(Callable<Integer> work) implements Callable<Integer> {
    @Override
    public Integer call() throws Exception {
      return work.call();
    }
  }

  private static String run(Callable<Integer> work) {
    StringWriter err = new StringWriter();
    PrintWriter both = new PrintWriter(err, true);
    Invocation invocation = new Invocation(both, both, Map.of(), Path.of(""), Clock.systemUTC());
    return new CommandRunner(
                new Grammar(
                    "fx", "", List.of(task("", verb("pay", () -> new Failing(work)))), List.of()),
                new ProgramFailures("fx"),
                invocation)
            .execute("pay")
        + " "
        + err;
  }

  @Test
  void aLogLineNamesTheCauseOfAFileFailure() {
    AccessDeniedException denied = new AccessDeniedException("in/C");
    assertThat(List.of(Failures.line(denied), Failures.line(new UncheckedIOException(denied))))
        .containsOnly("in/C: permission denied");
  }

  @Test
  void anInternalErrorHasItsOwnExitCode() {
    assertThat(run(() -> Integer.parseInt("defect"))).startsWith("12 ");
    assertThat(
            run(
                () -> {
                  throw new NoClassDefFoundError("org/slf4j/LoggerFactory");
                }))
        .startsWith("12 ");
    assertThat(
            run(
                () -> {
                  Checks.that(false, "debits equal credits");
                  return 0;
                }))
        .startsWith("12 fx: invariant_broken");
  }

  @Test
  void theRemedyIsAFieldOfItsOwn() {
    ProgramFailures report = new ProgramFailures("fx");
    Failure policy =
        report.explain(
            TallystickException.of(
                ErrorKind.UNPROCESSABLE,
                "transfer_refused",
                "Refused. Cause: " + Ops.POLICY_MISSING));
    assertThat(policy.message()).endsWith("for the account control.");
    assertThat(policy.next()).startsWith("If no approval is required");
    assertThat(report.text(policy)).endsWith(Ops.POLICY_MISSING);
    assertThat(
            report
                .explain(
                    TallystickException.of(ErrorKind.UNAVAILABLE, "connection_broken", "reset"))
                .next())
        .contains("books nothing twice");
    assertThat(report.explain(FailureAfterBooking.ofOutput()).next()).contains("new reference");
  }

  @Test
  void aFullHeapIsOneLineWithItsRemedy() {
    assertThat(
            run(
                () -> {
                  throw new OutOfMemoryError("Java heap space");
                }))
        .startsWith("12 fx: out_of_memory: ")
        .contains(REMEDY)
        .hasLineCount(1);
    assertThat(
            run(
                () -> {
                  throw new CompletionException(new OutOfMemoryError("Java heap space"));
                }))
        .as("in a concurrent request")
        .startsWith("12 fx: out_of_memory: ")
        .hasLineCount(1);
  }
}
