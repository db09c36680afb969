package io.tallystick.program.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.TableError;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.CompletionException;

/** Describes and classifies the failures of a program. */
public final class Failures {
  private Failures() {}

  /** The cause of a failure in a concurrent request; otherwise the failure itself. */
  public static Exception own(Exception failure) {
    return failure instanceof CompletionException && failure.getCause() instanceof Exception cause
        ? cause
        : failure;
  }

  /** The message, preceded by field and value unless it contains them. */
  public static String text(TallystickException failure) {
    String value = failure.value();
    return value == null || value.isEmpty() || failure.getMessage().contains(value)
        ? failure.getMessage()
        : failure.field() + " \"" + value + "\": " + failure.getMessage();
  }

  /** A failure in one line for logs: code and message where it has them. */
  public static String line(Exception failure) {
    Exception cause = failure instanceof UncheckedIOException io ? io.getCause() : own(failure);
    if (cause instanceof FileSystemException) {
      return TerminalText.of(ofFile(cause));
    }
    return TerminalText.of(
        own(failure) instanceof TallystickException ours
            ? ours.code() + ": " + text(ours)
            : failure.toString());
  }

  /** A file's failure with its cause. The messages of these exceptions contain only the path. */
  public static String ofFile(Throwable cause) {
    if (cause instanceof AccessDeniedException) {
      return cause.getMessage() + ": permission denied";
    }
    if (cause instanceof NoSuchFileException) {
      return cause.getMessage() + ": no such file";
    }
    if (cause instanceof FileAlreadyExistsException || cause instanceof NotDirectoryException) {
      return cause.getMessage() + ": a file has this name";
    }
    return String.valueOf(cause.getMessage());
  }

  /** Whether the ledger is unavailable, so that other work would fail too. */
  public static boolean isOutage(Exception failure) {
    return own(failure) instanceof TallystickException ours
        && Failure.of(ours).exitCode() == ExitCode.UNREACHABLE
        && !ours.is(TableError.FILE_NOT_WRITTEN)
        && !ours.is(ProgramError.APPROVALS_WAITING);
  }
}
