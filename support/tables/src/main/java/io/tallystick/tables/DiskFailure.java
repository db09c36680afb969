package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Creates the error for a file that cannot be written, usually because the disk is full. */
public final class DiskFailure {

  private DiskFailure() {}

  /**
   * An error that names the file, since the cause alone says only that no space is left. An invalid
   * path keeps its own error.
   */
  public static RuntimeException notWritten(Path place, IOException cause) {
    if (cause instanceof NoSuchFileException || cause instanceof AccessDeniedException) {
      return new UncheckedIOException(cause);
    }
    return whileRunning(place, cause);
  }

  /** The failure of a path that has worked before, so that no failure is a usage error. */
  public static TallystickException whileRunning(Path place, IOException cause) {
    String why = cause.getMessage();
    if (cause instanceof NoSuchFileException) {
      why = "its folder is missing";
    } else if (cause instanceof AccessDeniedException) {
      why = "permission denied";
    }
    return TableError.FILE_NOT_WRITTEN.error(place + " cannot be written: " + why + ".", cause);
  }
}
