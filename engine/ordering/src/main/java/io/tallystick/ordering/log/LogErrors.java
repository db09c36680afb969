package io.tallystick.ordering.log;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Locale;

/** Converts file errors into messages with the remedy. */
final class LogErrors {

  private LogErrors() {}

  /**
   * Converts an I/O error.
   *
   * @param what the attempted action
   */
  static TallystickException of(IOException cause, String what, String folder) {
    String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    if (text.contains("no space left") || text.contains("quota exceeded")) {
      return OrderingError.ORDERING_DISK_FULL.error(
          "no space left in " + folder + " to " + what + "; free some space and restart", cause);
    }
    if (cause instanceof AccessDeniedException
        || text.contains("read-only")
        || text.contains("permission denied")) {
      return OrderingError.ORDERING_FOLDER_NOT_WRITABLE.error(
          "no permission in " + folder + " to " + what, cause);
    }
    return OrderingError.ORDERING_LOG_FAILED.error(
        "could not " + what + " in " + folder + ": " + cause, cause);
  }

  /** Entries that could not be read, whether or not the files are intact. */
  static TallystickException notRead(long index, Error cause) {
    return OrderingError.ORDERING_LOG_FAILED.error(
        "could not read entry " + index + " of the ordering log: " + cause, cause);
  }

  static TallystickException damaged(String file, long offset, long index, String what) {
    return OrderingError.ORDERING_LOG_DAMAGED.error(
        "ordering log damaged in file "
            + file
            + " at offset "
            + offset
            + ", entry "
            + index
            + ": "
            + what
            + ". Acknowledged entries may be affected: restore the file from a copy, or run"
            + " recover with the node's options. Never remove only the log");
  }

  /** The newest files are missing, which cannot be repaired. */
  static TallystickException endsEarly(String folder, long last, long newest) {
    return OrderingError.LOG_ENDS_EARLY.error(
        "The newest files of the ordering log in "
            + folder
            + " are missing: "
            + (last == 0 ? "there is none" : "the last one is " + Segment.fileName(last))
            + ", but "
            + Segment.fileName(newest)
            + " was in use. These files contained settled transfers, or acknowledgements to other"
            + " nodes. Do not change the data folder, and restore the files. If that is"
            + " impossible, run recover with the node's options");
  }

  /** An unknown format, whose content must not be mistaken for damage. */
  static TallystickException unknownVersion(String file, int version) {
    return OrderingError.ORDERING_LOG_VERSION.error(
        "the ordering log's file "
            + file
            + " has format version "
            + version
            + ", which this release does not support; start the release that wrote it");
  }

  /** Files that belong to another group or replica. */
  static TallystickException ofAnother(String folder, LogOwner found, LogOwner expected) {
    return OrderingError.ORDERING_LOG_OF_ANOTHER.error(
        folder
            + " contains the log of "
            + found
            + ", not of "
            + expected
            + ": start it with that node's --node and --peers, or choose another folder");
  }
}
