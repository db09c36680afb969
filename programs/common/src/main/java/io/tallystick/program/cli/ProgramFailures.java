package io.tallystick.program.cli;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.client.error.ClientError;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.error.CommandLineError;
import io.tallystick.options.grammar.FailureReport;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ops;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Set;

/** Reports a program's failure in one line, as its log does. */
public final class ProgramFailures implements FailureReport {
  private static final int MIB_SHIFT = 20;

  /** Not every repeat is offered: that of {@code window close} may close the next window. */
  private static final String REPEAT =
      "It may have been booked. A repeat with the same reference or file books nothing twice.";

  /** Their messages say as much as the code. */
  private static final Set<ErrorCode> FILE_CODES =
      Set.of(
          CommandLineError.FILE_NOT_FOUND,
          CommandLineError.FILE_NOT_ACCESSIBLE,
          CommandLineError.IO_FAILED);

  private final String program;

  /**
   * @param program its name, which begins the line
   */
  public ProgramFailures(String program) {
    this.program = program;
  }

  @Override
  public Failure explain(Throwable thrown) {
    if (thrown instanceof FailureAfterBooking late) {
      return new Failure(ExitCode.FILES_FAILED, late.code(), late.getMessage(), late.next());
    }
    if (thrown instanceof OutOfMemoryError) {
      return new Failure(
          InternalErrors.EXIT_CODE,
          ProgramError.OUT_OF_MEMORY.code(),
          (Runtime.getRuntime().maxMemory() >> MIB_SHIFT) + " MiB are not enough.",
          "Set TALLYSTICK_JAVA_OPTS=-Xmx2g and run the command again: nothing counts twice.");
    }
    Failure failure = Failure.of(thrown);
    if (thrown instanceof TallystickException ours) {
      return withRemedy(failure, ours);
    }
    if (thrown instanceof NoSuchFileException) {
      return failure.withText("there is no file " + thrown.getMessage(), "");
    }
    // Nothing was booked, or it would be a FailureAfterBooking.
    return thrown instanceof IOException ? failure.withExitCode(ExitCode.USAGE) : failure;
  }

  private static Failure withRemedy(Failure failure, TallystickException ours) {
    String message = Failures.text(ours);
    if (message.endsWith(Ops.POLICY_MISSING)) {
      int end = message.length() - Ops.POLICY_MISSING.length() + Ops.POLICY_MISSING.indexOf(". ");
      return failure.withText(message.substring(0, end + 1), message.substring(end + 2));
    }
    boolean mayBeBooked =
        ours.kind() == ErrorKind.OUTCOME_UNKNOWN || ours.is(ClientError.CONNECTION_BROKEN);
    return mayBeBooked
        ? failure.withText(message.endsWith(".") ? message : message + ".", REPEAT)
        : failure.withText(message, failure.next());
  }

  @Override
  public String text(Failure failure) {
    String code = FILE_CODES.stream().anyMatch(failure::is) ? "" : failure.code() + ": ";
    String next = failure.next().isEmpty() ? "" : " " + failure.next();
    return program + ": " + code + TerminalText.ofLines(failure.message()) + next;
  }
}
