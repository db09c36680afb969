package io.tallystick.recovery.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of recoveries and offline verification. */
public enum RecoveryError implements ErrorCode {
  ARCHIVE_REPLACED(
      UNPROCESSABLE,
      "A recovery has replaced this archive. Verify the new one, or this one with `--expect`. See"
          + " [backup](../operate/backup.md)."),
  EPOCH_REFUSED(
      UNPROCESSABLE,
      "No new epoch was begun, because the recovery could end a running ledger or lose transfers. See [the"
          + " rules](../operate/recovery.md#when-an-epoch-is-refused)."),
  HISTORY_DAMAGED(
      DAMAGED,
      "The history to be recovered cannot be replayed to its end. Try again; going back with"
          + " `--until` discards the settled transfers after that point."),
  JOURNAL_CUT(
      DAMAGED,
      "The journal in Cassandra ends earlier than it once did. Restart the node or run `recover`"
          + " to rewrite it."),
  JOURNAL_MISSING(NOT_FOUND, "There is no journal in Cassandra to rebuild from."),
  JOURNAL_UNREADABLE(UNAVAILABLE, "A recovery could not read the journal in Cassandra."),
  NO_HISTORY(
      NOT_FOUND,
      "The folder contains no settled history. Check the path and that its disk is mounted."),
  NO_LOOKUP(INTERNAL, "An offline replay attempted a lookup. This is a defect: report it."),
  REBUILD_OVERTAKEN(
      UNAVAILABLE,
      "Another recovery of the group began a new epoch in the meantime. Use its folder."),
  SOURCE_UNKNOWN(INVALID, "`--keep-source` does not name a readable source of the recovery."),
  SURVIVOR_MISSING(NOT_FOUND, "`--data` does not name the data folder of a surviving node."),
  UNTIL_OUT_OF_RANGE(
      UNPROCESSABLE, "The sources have no batch to keep, or their history ends before `--until`.");

  private final ErrorKind kind;
  private final String meaning;

  RecoveryError(ErrorKind kind, String meaning) {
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
