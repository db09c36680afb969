package io.tallystick.gatling.error;

import static io.tallystick.base.ErrorKind.INVALID;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the Gatling simulations. */
public enum GatlingError implements ErrorCode {
  FEED_INVALID(INVALID, "The file that feeds rows to a Gatling simulation is invalid.");

  private final ErrorKind kind;
  private final String meaning;

  GatlingError(ErrorKind kind, String meaning) {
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
