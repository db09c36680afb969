package io.tallystick.ordering.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the Raft log and its membership. */
public enum OrderingError implements ErrorCode {
  ADDRESS_IN_USE(
      UNPROCESSABLE,
      "Another member of the cluster already has this address. See [the"
          + " cluster](../operate/cluster.md)."),
  ENTRY_KIND_UNKNOWN(DAMAGED, "An entry of the ordering log is of an unknown kind."),
  ENTRY_NOT_SETTLED(
      UNAVAILABLE, "The requested log entry has not settled on this node, or is no longer stored."),
  ENTRY_TOO_LARGE(TOO_LARGE, "A proposed entry exceeds the ordering log's size limit."),
  LOG_ENDS_EARLY(
      DAMAGED,
      "The ordering log or its end is missing, so settled transfers may be lost. Delete"
          + " nothing; restore the missing files, or run `recover` if that is impossible."),
  MEMBERSHIP_CHANGE_NOT_NOW(
      UNAVAILABLE,
      "Another change of nodes is unfinished, or the leader is not ready for one yet."),
  MEMBERSHIP_NOT_POSSIBLE(
      UNPROCESSABLE,
      "The change does not fit the current members, or would leave no working majority. See [the"
          + " cluster](../operate/cluster.md)."),
  MEMBERSHIP_UNREADABLE(
      DAMAGED,
      "The stored list of the cluster's members cannot be decoded. See"
          + " [recovery](../operate/recovery.md)."),
  MESSAGE_DAMAGED(DAMAGED, "A message from another node cannot be decoded."),
  NODE_ADDRESS_DIFFERS(
      UNPROCESSABLE,
      "The node is already a member, and responds at a different address. See [the"
          + " cluster](../operate/cluster.md)."),
  NODE_NOT_FOUND(NOT_FOUND, "No member of the cluster has this node number."),
  NOT_A_VOTER(UNPROCESSABLE, "Leadership can be handed over only to another voting node."),
  NOT_LEADER(
      UNAVAILABLE,
      "The request reached a node that is not the leader. This usually lasts seconds; otherwise"
          + " see the process log."),
  ORDERING_BUSY(
      UNAVAILABLE,
      "The node is overloaded: too many proposals or reads are waiting to be ordered."),
  ORDERING_CONSUMER_OPEN(
      UNAVAILABLE, "The settled entries already have a reader, or the log is being restarted."),
  ORDERING_DISK_FULL(
      UNAVAILABLE, "The ordering log's disk is full. Free some space, and restart the node."),
  ORDERING_FOLDER_IN_USE(UNAVAILABLE, "Another process has locked the ordering log's folder."),
  ORDERING_FOLDER_NOT_WRITABLE(
      UNAVAILABLE, "The node has no permission to write to the ordering log's folder."),
  ORDERING_LEADS(
      UNAVAILABLE,
      "The step is only for a follower: the leader's log already has every settled entry."),
  ORDERING_LOG_DAMAGED(
      DAMAGED,
      "The ordering log is damaged, so settled transfers may be lost. Run `recover`; never remove"
          + " only the log."),
  ORDERING_LOG_DOES_NOT_FOLLOW(
      DAMAGED,
      "The ordering log does not continue from the last applied entry: its files were removed or"
          + " replaced."),
  ORDERING_LOG_FAILED(
      INTERNAL,
      "The ordering log could not be read or written. Check the disk; the message has the"
          + " cause, which can also be a lack of memory."),
  ORDERING_LOG_OF_ANOTHER(
      UNPROCESSABLE,
      "The folder has the ordering log of another node or group. Check `--node`, `--peers` and"
          + " `--data`."),
  ORDERING_LOG_VERSION(
      DAMAGED, "The ordering log has an unsupported format. Start the release that wrote it."),
  ORDERING_NOT_READY(
      UNAVAILABLE,
      "The node is still opening its ordering log, so it has no leader. This usually lasts"
          + " seconds; otherwise see the process log."),
  ORDERING_STOPPED(
      UNAVAILABLE,
      "The node's replica has stopped, because the node is shutting down, restarting or has"
          + " failed. Retry, or use another node; see the process log."),
  PEER_ADDRESS_INVALID(
      INVALID, "A peer's node number is below 1, or its address is not `host:port`."),
  READ_NOT_CONFIRMED(
      UNAVAILABLE,
      "No leader confirmed in time that the read is current. There may be no leader, or too many"
          + " reads."),
  SETTINGS_INVALID(
      INVALID,
      "The settings of the ordering log or of Raft are invalid. The message lists the problems."),
  TRANSFER_FAILED(UNAVAILABLE, "The handover of leadership to another node took too long.");

  private final ErrorKind kind;
  private final String meaning;

  OrderingError(ErrorKind kind, String meaning) {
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
