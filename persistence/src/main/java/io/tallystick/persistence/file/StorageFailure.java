package io.tallystick.persistence.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Converts failed file operations to exceptions with a code that tells operators what to do: {@code
 * disk_full}, {@code folder_read_only}, {@code file_missing}, {@code write_interrupted}, {@code
 * read_failed}, {@code write_failed}.
 */
public final class StorageFailure {
  private StorageFailure() {}

  /** A failed write, fsync, rename or deletion of {@code path}. */
  public static TallystickException writing(Path path, Throwable cause) {
    String reason = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    if (reason.contains("no space left") || reason.contains("quota exceeded")) {
      return PersistenceError.DISK_FULL
          .as(ErrorKind.INTERNAL)
          .error("No space left on the device while writing " + path, cause);
    }
    if (cause instanceof AccessDeniedException || reason.contains("read-only file system")) {
      return PersistenceError.FOLDER_READ_ONLY.error(
          "Cannot write " + path + ": the folder or file is read-only for this user", cause);
    }
    if (cause instanceof ClosedByInterruptException) {
      return PersistenceError.WRITE_INTERRUPTED.error(
          "The thread writing " + path + " was interrupted", cause);
    }
    return PersistenceError.WRITE_FAILED.error("Cannot write " + path + ": " + cause, cause);
  }

  public static TallystickException reading(Path path, IOException cause) {
    if (cause instanceof NoSuchFileException) {
      return PersistenceError.FILE_MISSING.error("The file " + path + " is missing", cause);
    }
    return PersistenceError.READ_FAILED.error("Cannot read " + path + ": " + cause, cause);
  }
}
