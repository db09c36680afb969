package io.tallystick.storage.journal;

import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.storage.error.StorageError;
import java.util.Set;

/** The errors that mean that the journal has a different history; the node must stop settling. */
public final class OtherHistory {
  private static final Set<String> CODES =
      Set.of(
          PersistenceError.HISTORY_OTHER_GROUP.code(),
          PersistenceError.HISTORY_NEWER_EPOCH.code(),
          PersistenceError.HISTORY_OTHER_RESTORE.code(),
          PersistenceError.JOURNAL_DIFFERS.code(),
          PersistenceError.JOURNAL_AHEAD.code(),
          StorageError.JOURNAL_MOVED.code(),
          PersistenceError.JOURNAL_IN_USE.code());

  private OtherHistory() {}

  public static boolean includes(String code) {
    return CODES.contains(code);
  }
}
