package io.tallystick.client.error;

import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors that the client reports itself. */
public enum ClientError implements ErrorCode {
  CLIENT_CONFIG_INVALID(INVALID, "A setting of the client is invalid. The message names it."),
  CONNECTION_BROKEN(
      UNAVAILABLE, "The connection to the server was lost before the response was complete."),
  JSON_FAILED(INTERNAL, "The client could not serialise or parse JSON."),
  LEDGER_DIFFERS(
      UNAVAILABLE,
      "A client with several URLs found that the responding nodes are drills, or belong to"
          + " another cluster or a lower epoch."),
  NOT_TALLYSTICK(
      UNAVAILABLE, "The response is not from Tallystick. Check the URL, and any proxy in between."),
  REFUSED_TOO_OFTEN(
      UNPROCESSABLE,
      "The ledger has refused every attempt allowed for this reference. Use a new reference."),
  STREAM_CLOSED(INVALID, "The caller read from a stream of batches after closing it."),
  TLS_NOT_TRUSTED(
      UNAVAILABLE,
      "The TLS handshake with the server failed. Check the certificates and the trusted CA."),
  UNREACHABLE(
      UNAVAILABLE,
      "The client could not connect to the server. Check the URL and that the node runs."),
  WAITS_FOR_APPROVALS(
      UNPROCESSABLE,
      "The transfers have not settled, because they await approval. See `approval list`.");

  private final ErrorKind kind;
  private final String meaning;

  ClientError(ErrorKind kind, String meaning) {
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
