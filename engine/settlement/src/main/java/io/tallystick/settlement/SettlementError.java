package io.tallystick.settlement;

import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors that the interfaces to the ledger can report. */
public enum SettlementError implements ErrorCode {
  ANNOTATIONS_MALFORMED(
      INVALID,
      "In a binary body, only names, notes and fulfilments may follow the records, in row order."),
  DEADLINE_PASSED(
      UNAVAILABLE,
      "The request's deadline passed before it was ordered, because the node is overloaded or"
          + " the timeout is too short."),
  NO_LEADER(
      UNAVAILABLE,
      "No leader is known, as during an election. This usually lasts seconds; otherwise see the"
          + " process log."),
  NODE_STOPPING(
      UNAVAILABLE,
      "The node is shutting down: retry, or use another node. If the stop was not planned,"
          + " see the last ERROR line and the [exit code](exit-codes.md#nodes)."),
  VALUES_TOO_LARGE(
      TOO_LARGE,
      "The names, notes and signatures of the request are too large in total; a chain that"
          + " awaits approval has a lower limit. Shorten them, or split the request between chains.");

  private final ErrorKind kind;
  private final String meaning;

  SettlementError(ErrorKind kind, String meaning) {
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
