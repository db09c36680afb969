package io.tallystick.queue.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.options.error.CommandLineError;
import io.tallystick.options.grammar.FailureReport;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.queue.file.Scenario;
import io.tallystick.queue.file.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that works on files, without a server. */
abstract class SolverCommand extends ProgramCommand implements FailureReport {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  static List<Scenario> read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return ScenarioReader.read(in);
    }
  }

  /** These messages have one line, so a line break in one comes from the input. */
  @Override
  public final String text(Failure failure) {
    return "tallystick: " + TerminalText.of(failure.message());
  }

  @Override
  public final Failure explain(Throwable thrown) {
    Failure failure = Failure.of(thrown);
    if (thrown instanceof TallystickException ours) {
      // No server is involved, so none can be unreachable.
      int exitCode = ours.kind() == ErrorKind.INTERNAL ? failure.exitCode() : ExitCode.REFUSED;
      return failure.withText(place(ours) + ours.getMessage(), "").withExitCode(exitCode);
    }
    if (failure.is(CommandLineError.FILE_NOT_FOUND)) {
      return failure.withText("There is no file or folder " + thrown.getMessage() + ".", "");
    }
    if (failure.is(CommandLineError.FILE_NOT_ACCESSIBLE)) {
      return failure.withText("No permission for " + thrown.getMessage() + ".", "");
    }
    return failure.withText(thrown.toString(), "");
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
