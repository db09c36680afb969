package io.tallystick.query;

import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of reads. */
public enum QueryError implements ErrorCode {
  CURSOR_INVALID(
      INVALID, "The cursor is not an unchanged value from an earlier response to the same query."),
  READ_TIMED_OUT(
      UNAVAILABLE,
      "The read did not finish in time: there is no leader, too many reads, or too broad a query.");

  private final ErrorKind kind;
  private final String meaning;

  QueryError(ErrorKind kind, String meaning) {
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
