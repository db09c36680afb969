package io.tallystick.traffic.error;

import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of simulated members. */
public enum TrafficError implements ErrorCode {
  LINK_FAILED(UNAVAILABLE, "The ISO 8583 connection to the acceptor failed."),
  LOGON_FAILED(UNAVAILABLE, "The FIX logon at the desk failed."),
  SIGN_ON_REFUSED(UNPROCESSABLE, "The acceptor refused the ISO 8583 sign-on.");

  private final ErrorKind kind;
  private final String meaning;

  TrafficError(ErrorKind kind, String meaning) {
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
