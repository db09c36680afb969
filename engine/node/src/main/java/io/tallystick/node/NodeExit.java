package io.tallystick.node;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.storage.journal.OtherHistory;
import java.util.Set;

/**
 * Exit codes of a node that stopped because of a problem; docs/reference/exit-codes.md has the
 * remedies.
 */
public final class NodeExit {
  /** Stopped on request. */
  public static final int STOPPED = 0;

  /** Writing or fsync failed: a full disk, a failing device, a read-only folder. */
  public static final int STORAGE_FAILED = 10;

  /** Stored bytes were changed, or applying them again gave a different result. */
  public static final int DAMAGED = 11;

  /** A violated invariant of the program. */
  public static final int DEFECT = 12;

  /**
   * The journal in Cassandra has a different history: a rebuild has replaced this one, it belongs
   * to another group, or another node with a copy of the folder is writing it.
   */
  public static final int OTHER_HISTORY = 13;

  /** This replica's batches differ from those of a majority. */
  public static final int REPLICAS_DIFFER = 14;

  /** The replica was removed from its group. */
  public static final int REMOVED = 15;

  /**
   * The other nodes considered this one lost and removed it, with its account actors. A node of a
   * cluster then restarts automatically with a new actor system.
   */
  public static final int DOWNED = 16;

  /** Codes of file system errors, whatever their kind. */
  private static final Set<ErrorCode> STORAGE_CODES =
      Set.of(
          PersistenceError.DISK_FULL,
          PersistenceError.FOLDER_READ_ONLY,
          PersistenceError.WRITE_FAILED,
          PersistenceError.READ_FAILED,
          PersistenceError.FILE_MISSING,
          PersistenceError.STORE_FAILED,
          OrderingError.ORDERING_LOG_FAILED);

  private NodeExit() {}

  /**
   * The exit code of a refused start: where an operator must investigate, that of a running server
   * with the same problem. A missing Java has the launcher's code for it, so that a supervisor does
   * not retry.
   *
   * @param otherwise the code for all other failures
   */
  public static int ofRefusedStart(Throwable problem, int otherwise) {
    if (problem instanceof TallystickException known && known.is(CommonError.JAVA_17_MISSING)) {
      return DEFECT;
    }
    int code = of(problem);
    return code == DAMAGED || code == OTHER_HISTORY ? code : otherwise;
  }

  public static int of(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof TallystickException known) {
        if (OtherHistory.includes(known.code())) {
          return OTHER_HISTORY;
        }
        if (known.is(ClusterError.REPLICAS_DIFFER)) {
          return REPLICAS_DIFFER;
        }
        if (known.kind() == ErrorKind.DAMAGED) {
          return DAMAGED;
        }
        boolean storage = known.isAnyOf(STORAGE_CODES) || known.kind() != ErrorKind.INTERNAL;
        return storage ? STORAGE_FAILED : DEFECT;
      }
    }
    return DEFECT;
  }
}
