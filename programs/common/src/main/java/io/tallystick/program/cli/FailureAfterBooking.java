package io.tallystick.program.cli;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.tables.TableError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;

/**
 * A command's file or output failed after the ledger had booked. It has an exit code of its own,
 * since a caller that takes it for "nothing was sent" pays again under a new reference.
 */
final class FailureAfterBooking extends Exception {

  private static final long serialVersionUID = 1L;

  /** Codes under which programs report an {@link IOException} of their own files. */
  private static final Set<ErrorCode> FILE_CODES =
      Set.of(TableError.FILE_NOT_WRITTEN, ProgramError.FILES_NOT_WRITTEN);

  private static final String REPEAT =
      "Correct the cause, then run the same command again: it finishes the work, and nothing"
          + " counts twice.";

  private final String code;
  private final String next;

  private FailureAfterBooking(String code, String message, String next, Exception cause) {
    super(message, cause);
    this.code = code;
    this.next = next;
  }

  String code() {
    return code;
  }

  /** The remedy. */
  String next() {
    return next;
  }

  /**
   * Classifies a command's failure.
   *
   * @return empty unless a file failed and something is booked
   */
  static Optional<FailureAfterBooking> of(Exception thrown, boolean isBooked) {
    Exception failure = Failures.own(thrown);
    if (failure instanceof OrderNotWritten order) {
      return Optional.of(
          new FailureAfterBooking(
              ProgramError.BOOKED_UNFINISHED.code(),
              "the payment order is booked, but its file was not written (%s)."
                  .formatted(Failures.ofFile(order.getCause())),
              REPEAT + " A new reference would pay twice.",
              failure));
    }
    if (!isBooked) {
      return Optional.empty();
    }
    return fileFailure(failure)
        .map(
            cause ->
                new FailureAfterBooking(
                    failure instanceof TallystickException ours
                        ? ours.code()
                        : ProgramError.BOOKED_UNFINISHED.code(),
                    "transfers are booked, but a file could not be written or read (%s)."
                        .formatted(Failures.ofFile(cause)),
                    REPEAT,
                    failure));
  }

  /** A repeat is not offered: that of {@code window close} would close the next window. */
  static FailureAfterBooking ofOutput() {
    return new FailureAfterBooking(
        ProgramError.BOOKED_OUTPUT_LOST.code(),
        "the command ran to its end, but its output could not be written (closed pipe or full"
            + " disk). Its bookings and requests for approval were made.",
        "Do not enter them again under a new reference. The commands that list and show report the result.",
        null);
  }

  private static Optional<Throwable> fileFailure(Exception failure) {
    if (failure instanceof IOException) {
      return Optional.of(failure);
    }
    boolean wrapsOne =
        failure instanceof UncheckedIOException
            || (failure instanceof TallystickException ours && ours.isAnyOf(FILE_CODES));
    return wrapsOne ? Optional.ofNullable(failure.getCause()) : Optional.empty();
  }
}
