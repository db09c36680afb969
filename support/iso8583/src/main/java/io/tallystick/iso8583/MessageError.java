package io.tallystick.iso8583;

import static io.tallystick.base.ErrorKind.TOO_LARGE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors in ISO 8583 messages. */
public enum MessageError implements ErrorCode {
  FRAME_TOO_LARGE(
      TOO_LARGE,
      "An ISO 8583 message's length prefix exceeds the maximum. Check the dialect's length"
          + " format.");

  private final ErrorKind kind;
  private final String meaning;

  MessageError(ErrorKind kind, String meaning) {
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
