package io.tallystick.options.error;

import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors that all command lines share. */
public enum CommandLineError implements ErrorCode {
  ANSWER_NOT_WRITTEN(
      UNAVAILABLE,
      "The command's output is incomplete, for example on a full disk. The message states what"
          + " was booked."),
  FILE_NOT_ACCESSIBLE(INVALID, "The user has no permission to read or write a file."),
  FILE_NOT_FOUND(
      INVALID,
      "A file that the command requires does not exist. Paths are relative to the current folder."),
  IO_FAILED(INTERNAL, "The operating system reported an I/O error to the command."),
  PARTICIPANT_DIFFERS(
      UNPROCESSABLE,
      "The signing key belongs to a participant other than the one in `--participant`. See"
          + " [security](../operate/security/access.md)."),
  UNEXPECTED(
      INTERNAL,
      "The command failed with an unexpected exception. Set `TALLYSTICK_TRACE=1` for the stack"
          + " trace, and report it."),
  USAGE(INVALID, "The command line is invalid, so nothing was sent. See the command's `--help`.");

  private final ErrorKind kind;
  private final String meaning;

  CommandLineError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
