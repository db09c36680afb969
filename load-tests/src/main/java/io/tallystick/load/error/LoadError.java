package io.tallystick.load.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the load driver. */
public enum LoadError implements ErrorCode {
  CASSANDRA_NOT_UP(UNAVAILABLE, "The Cassandra that the test's nodes share is not available."),
  CHECK_FAILED(DAMAGED, "After a comparison run, a system's totals differ from the expected ones."),
  CLIENT_FAILED(INTERNAL, "A client call in a load test failed without a Tallystick error code."),
  FOLDER_EXISTS(
      UNPROCESSABLE, "The folder for a test run already exists. Remove it, or choose another."),
  GROUP_NOT_READY(UNAVAILABLE, "Not all nodes of a test cluster became ready."),
  HTTP_RESPONSE_MALFORMED(INVALID, "The load driver cannot parse the server's HTTP response."),
  LEDGER_MISSING(UNAVAILABLE, "The server does not list a ledger that the load test requires."),
  LOAD_FAILED(UNAVAILABLE, "The load driver exited with an error."),
  LOAD_REFUSED(
      UNAVAILABLE, "The load run settled nothing, or the ledger refused some of its transfers."),
  NO_JOURNAL(
      UNAVAILABLE, "The comparison requires a node with a journal, but this one has no Cassandra."),
  PATH_TOO_LONG(
      UNAVAILABLE,
      "The path of the temporary folder (`java.io.tmpdir`) is too long for PostgreSQL's Unix"
          + " socket."),
  PGBENCH_NOT_UNDERSTOOD(UNAVAILABLE, "The comparison cannot parse the output of `pgbench`."),
  POSTGRESQL_MISSING(UNAVAILABLE, "The comparison requires PostgreSQL, which is not installed."),
  POSTGRESQL_NOT_READY(
      UNAVAILABLE, "The comparison's PostgreSQL server did not start. See its log."),
  RESULTS_MALFORMED(INVALID, "A binary response to the load driver has an invalid length."),
  SCENARIO_UNKNOWN(
      UNPROCESSABLE, "The name is neither a built-in load scenario nor a `.conf` file."),
  SCENARIO_WRONG(UNPROCESSABLE, "A load scenario has an invalid setting. The message names it."),
  SETUP_REFUSED(
      UNAVAILABLE,
      "The server refused a step of the test's setup, such as an account or a policy."),
  TIGERBEETLE_MISSING(
      UNAVAILABLE, "The path of TigerBeetle for the comparison is not an executable file."),
  TIGERBEETLE_NOT_UNDERSTOOD(UNAVAILABLE, "The comparison cannot parse TigerBeetle's output."),
  TURN_FAILED(UNAVAILABLE, "One run in a series of alternating load tests failed."),
  UNEXPECTED_STATUS(UNAVAILABLE, "A read by the load test got an unexpected HTTP status.");

  private final ErrorKind kind;
  private final String meaning;

  LoadError(ErrorKind kind, String meaning) {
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
