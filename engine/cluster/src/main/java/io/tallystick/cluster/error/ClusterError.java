package io.tallystick.cluster.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.TOO_MANY;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of forwarding and of lookups between nodes. */
public enum ClusterError implements ErrorCode {
  FORWARD_HISTORY_DIFFERS(
      UNAVAILABLE,
      "The node forwarded the request to a leader with another history. Correct `--peers`."),
  FORWARD_LAYOUT_UNKNOWN(
      UNAVAILABLE,
      "The leader does not support the format of the forwarded request. Finish the upgrade."),
  FORWARD_QUEUE_FULL(
      TOO_MANY,
      "Too many requests are being forwarded to the leader. Send more rows in each request, slow"
          + " down, or raise [the limit](settings.md)."),
  HISTORY_DIFFERS(
      CONFLICT,
      "The ledger lacks [batches that the reader has seen](../build/http.md#the-stream-of-batches), as"
          + " after a restore, or a lookup reached a replica with another history."),
  LOOKUP_FAILED(INTERNAL, "A ledger node failed unexpectedly while it served a gateway's lookup."),
  LOOKUP_TIMED_OUT(
      UNAVAILABLE,
      "No ledger node responded to the gateway's lookup in time. See the gateway's process log."),
  LOOKUPS_IN_FLIGHT(
      UNAVAILABLE,
      "The gateway has too many lookups waiting for a ledger node. See its process log."),
  MESSAGE_FOREIGN(
      INTERNAL, "A serialiser received a message of a type that it does not handle. Report it."),
  NO_REPLICA(UNAVAILABLE, "The gateway finds no ledger node to use. See its process log."),
  REPLICAS_DIFFER(
      DAMAGED,
      "The node stops, because no majority of the cluster has the same batches as it does.");

  private final ErrorKind kind;
  private final String meaning;

  ClusterError(ErrorKind kind, String meaning) {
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
