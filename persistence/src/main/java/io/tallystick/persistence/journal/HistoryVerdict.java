package io.tallystick.persistence.journal;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.List;
import java.util.Optional;

/** Result of comparing the history table with a node's own history. */
public enum HistoryVerdict {
  /**
   * The table has no row of this epoch and no conflicting one: insert it and journal from the first
   * unit.
   */
  ABSENT,
  OURS,
  /** The name belongs to a group with another id. */
  OTHER_GROUP,
  /** A rebuild started a newer epoch, which ended this node's history. */
  NEWER_EPOCH,
  /** The same epoch was restored to another height or hash. */
  OTHER_RESTORE;

  /** Compares with all rows of the group's name, in any order. */
  public static HistoryVerdict of(List<HistoryRow> rows, HistoryRow own) {
    if (rows.stream().anyMatch(row -> !row.groupId().equals(own.groupId()))) {
      return OTHER_GROUP;
    }
    if (rows.stream().anyMatch(row -> row.epoch() > own.epoch())) {
      return NEWER_EPOCH;
    }
    Optional<HistoryRow> same = rows.stream().filter(row -> row.epoch() == own.epoch()).findAny();
    if (same.isEmpty()) {
      return ABSENT;
    }
    return same.get().equals(own) ? OURS : OTHER_RESTORE;
  }

  /** Fails with {@code history_…} unless this node may continue. */
  public void check(List<HistoryRow> rows, HistoryRow own) {
    String what = "Cassandra contains " + rows + ", this node has " + own;
    switch (this) {
      case ABSENT, OURS -> {}
      case OTHER_GROUP ->
          throw PersistenceError.HISTORY_OTHER_GROUP.error(
              what + ": another group of the same name; use another name, keyspace or data folder");
      case NEWER_EPOCH -> throw laterEpoch(what);
      case OTHER_RESTORE -> throw twoRecoveries(what);
    }
  }

  /**
   * @param proof shows that the node's group has continued in a later epoch
   */
  public static TallystickException laterEpoch(String proof) {
    return PersistenceError.HISTORY_NEWER_EPOCH.error(
        proof
            + ": the group has continued in a later epoch. Keep this node's folder, which may have"
            + " transfers that the later epoch lacks. To join that epoch, run recover --apply with this"
            + " node's options while its nodes run");
  }

  /**
   * @param proof shows that another recovery began the node's epoch too
   */
  public static TallystickException twoRecoveries(String proof) {
    return PersistenceError.HISTORY_OTHER_RESTORE.error(
        proof
            + ": two recoveries began the same epoch, and only one can continue. Keep this node's"
            + " folder, and see docs/operate/recovery.md#two-recoveries");
  }
}
