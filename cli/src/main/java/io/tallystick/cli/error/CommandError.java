package io.tallystick.cli.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the engine's commands. */
public enum CommandError implements ErrorCode {
  BATCH_CUT(DAMAGED, "The server's response ends in the middle of a batch."),
  CASSANDRA_NOT_OWN(
      UNPROCESSABLE,
      "The local cluster runs no Cassandra of its own, so there is none to control."),
  CHANGE_NOT_DONE(
      UNAVAILABLE,
      "A membership change did not finish while the command waited. It may still complete."),
  CHECKPOINT_ROOT(
      DAMAGED, "The root that the server signed differs from the one that the monitor computed."),
  CHECKPOINT_SHRUNK(
      DAMAGED, "The newest signed checkpoint covers fewer records than an earlier one did."),
  CLUSTER_DIFFERS(
      UNPROCESSABLE, "An option differs from the value that the local cluster was created with."),
  CLUSTER_FILE_BUSY(UNAVAILABLE, "Another command has locked the local cluster's file. Try again."),
  CLUSTER_FILE_FAILED(
      UNAVAILABLE, "The file that describes the local cluster cannot be read or written."),
  CLUSTER_FILE_MALFORMED(DAMAGED, "The file that describes the local cluster cannot be parsed."),
  CLUSTER_NOT_FOUND(
      NOT_FOUND, "The folder contains no local cluster. Start one, or correct `--data`."),
  CLUSTER_NOT_HEALTHY(
      UNAVAILABLE,
      "A rolling restart or the demonstration requires a leader and all nodes ready. The"
          + " demonstration also requires at least three nodes."),
  CLUSTER_RUNS(
      UNPROCESSABLE,
      "The command requires a stopped cluster, but a node is running, or a Cassandra that the"
          + " cluster started with other options."),
  CLUSTER_START_TIMEOUT(
      UNAVAILABLE, "The local cluster's nodes did not become ready in time. See their logs."),
  CLUSTER_WITHOUT_MAJORITY(
      UNAVAILABLE, "Too few nodes are running to form a majority, so nothing settles."),
  DEMO_FAILED(INTERNAL, "The demonstration's load stopped with an unexpected error."),
  HOLD_NOT_FOUND(NOT_FOUND, "The id belongs to a transfer that is not a hold."),
  LISTEN_MALFORMED(INVALID, "The value of `--listen` is not a host and port."),
  LOG_KEYS_DAMAGED(
      INVALID, "The monitor's file of log keys is damaged. Pass the keys with `--log-key`."),
  MONITOR_STATE_DAMAGED(
      DAMAGED,
      "The monitor's saved state is damaged, so it could miss a change to batches that it has"
          + " verified."),
  NO_RECOVERY(
      UNAVAILABLE,
      "The cluster did not recover in time after the demonstration killed its leader."),
  NODE_ENDED(
      UNPROCESSABLE,
      "A node exited while the command was waiting for it. The message quotes its log."),
  NODE_NOT_CAUGHT_UP(UNAVAILABLE, "A restarted node did not catch up with the leader in time."),
  NODE_NOT_RUNNING(UNPROCESSABLE, "The command requires a running node, but this one is stopped."),
  NODE_RUNS(UNPROCESSABLE, "The node to be started is already running."),
  PROCESS_NOT_ENDING(
      UNAVAILABLE, "A process of the local cluster did not exit when it was stopped."),
  RECEIPT_NOT_A_PAYMENT(
      UNPROCESSABLE,
      "A supply receipt proves no payment, so it cannot be checked against a document.");

  private final ErrorKind kind;
  private final String meaning;

  CommandError(ErrorKind kind, String meaning) {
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
