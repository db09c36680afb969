package io.tallystick.persistence.childprocess;

import io.tallystick.persistence.error.PersistenceError;
import java.util.List;

/**
 * Diagnosis of a failed start, derived from exit status and log.
 *
 * @param code stable error code
 * @param meaning one sentence for people
 */
record StartFailure(String code, String meaning) {

  private static final List<Sign> SIGNS =
      List.of(
          new Sign(
              "No space left on device", PersistenceError.DISK_FULL.code(), "the disk is full"),
          new Sign(
              "Insufficient disk space", PersistenceError.DISK_FULL.code(), "the disk is full"),
          new Sign(
              "Address already in use",
              PersistenceError.CASSANDRA_PORT_IN_USE.code(),
              "a port is in use by another process"),
          new Sign(
              "is in use by another process",
              PersistenceError.CASSANDRA_PORT_IN_USE.code(),
              "a port is in use"),
          new Sign(
              "Failed to bind port",
              PersistenceError.CASSANDRA_PORT_IN_USE.code(),
              "a port is in use by another process"),
          new Sign(
              "Detected unreadable sstables",
              PersistenceError.CASSANDRA_FOLDER_VERSION.code(),
              "the data folder was written by another version of Cassandra"),
          new Sign(
              "There is insufficient memory",
              PersistenceError.OUT_OF_MEMORY.code(),
              "the machine has too little free memory for its heap"),
          new Sign(
              "OutOfMemoryError",
              PersistenceError.OUT_OF_MEMORY.code(),
              "its heap or direct memory is too small"));

  /** Returns the first sign that matches. */
  static StartFailure of(int exitStatus, String log) {
    if (exitStatus == ChildMain.EXIT_FOLDER_BUSY) {
      return new StartFailure(
          PersistenceError.CASSANDRA_FOLDER_IN_USE.code(),
          "another Cassandra process still holds the folder");
    }
    for (Sign sign : SIGNS) {
      if (log.contains(sign.text)) {
        return new StartFailure(sign.code, sign.meaning);
      }
    }
    return new StartFailure(PersistenceError.CASSANDRA_START_FAILED.code(), "see the log");
  }

  private record Sign(String text, String code, String meaning) {}
}
