package io.tallystick.options;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.client.error.ClientError;
import io.tallystick.options.error.CommandLineError;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine.ParameterException;

/**
 * The report of a failed command. Every command line starts from {@link #of} and changes only what
 * is particular to it. Scripts rely on the codes and exit codes.
 *
 * @param code stable name, snake_case
 * @param next the remedy; empty if there is no specific one
 */
public record Failure(int exitCode, String code, String message, String next) {

  /** Classifies an exception by its own type; the caller removes any wrapper first. */
  public static Failure of(Throwable thrown) {
    if (thrown instanceof ExplainedFailure explained) {
      return explained.failure();
    }
    if (thrown instanceof TallystickException ours) {
      return new Failure(exitCodeOf(ours.kind()), ours.code(), messageOf(ours), remedy(ours));
    }
    if (thrown instanceof NoSuchFileException) {
      return new Failure(
          ExitCode.USAGE,
          CommandLineError.FILE_NOT_FOUND.code(),
          "File not found: " + thrown.getMessage() + ".",
          "Check the path. It is relative to the current folder.");
    }
    if (thrown instanceof AccessDeniedException) {
      return new Failure(
          ExitCode.USAGE,
          CommandLineError.FILE_NOT_ACCESSIBLE.code(),
          "Permission denied: " + thrown.getMessage() + ".",
          "Check the file's permissions or choose another file.");
    }
    if (thrown instanceof IOException) {
      return new Failure(
          ExitCode.REFUSED, CommandLineError.IO_FAILED.code(), messageOf(thrown), "");
    }
    return new Failure(
        InternalErrors.EXIT_CODE,
        CommandLineError.UNEXPECTED.code(),
        "Unexpected failure: " + thrown,
        "Set TALLYSTICK_TRACE=1 to see the stack trace, and report it.");
  }

  /** An invalid command line, with the command's help as the remedy. */
  public static Failure usage(ParameterException thrown) {
    String command = thrown.getCommandLine().getCommandSpec().qualifiedName();
    return new Failure(
        ExitCode.USAGE,
        CommandLineError.USAGE.code(),
        thrown.getMessage(),
        "See: ./" + command + " --help");
  }

  /**
   * A command ran to its end, but its output could not be written.
   *
   * @param outcome a sentence that replaces the output
   */
  public static Failure outputLost(String outcome, String next) {
    return new Failure(
        ExitCode.UNREACHABLE,
        CommandLineError.ANSWER_NOT_WRITTEN.code(),
        "The output is incomplete. Is the disk full? " + outcome,
        next);
  }

  private static int exitCodeOf(ErrorKind kind) {
    return switch (kind) {
      case TOO_MANY, UNAVAILABLE, OUTCOME_UNKNOWN -> ExitCode.UNREACHABLE;
      case INTERNAL -> InternalErrors.EXIT_CODE;
      default -> ExitCode.REFUSED;
    };
  }

  /** Remedies that apply to the engine and to every program. */
  private static String remedy(TallystickException failure) {
    return failure.is(ClientError.UNREACHABLE)
        ? "Start a server with ./tallystick start, or choose another with --url."
        : "";
  }

  private static String messageOf(Throwable thrown) {
    return thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
  }

  public boolean is(ErrorCode declared) {
    return code.equals(declared.code());
  }

  public Failure withText(String otherMessage, String otherNext) {
    return new Failure(exitCode, code, otherMessage, otherNext);
  }

  public Failure withExitCode(int other) {
    return new Failure(other, code, message, next);
  }

  /** The message and the remedy for a terminal, with control characters replaced. */
  public String text() {
    return "tallystick: " + TerminalText.ofLines(message) + (next.isEmpty() ? "" : "\n" + next);
  }

  /** The object that {@code --json} prints on standard error. */
  public String json() {
    return JsonText.pretty(new Printed(code, message, next, exitCode));
  }

  record Printed(String error, String message, String next, int exitCode) {}
}
