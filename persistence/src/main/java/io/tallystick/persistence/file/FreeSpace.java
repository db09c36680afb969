package io.tallystick.persistence.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Free space on a folder's file system. */
public final class FreeSpace {
  private FreeSpace() {}

  /** Bytes that this process can still write in {@code folder}. */
  public static long usableBytes(Path folder) {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException e) {
      throw StorageFailure.reading(folder, e);
    }
  }

  /** Fails with {@code disk_full} if less than {@code bytesMin} bytes are free. */
  public static void require(Path folder, long bytesMin) {
    long usable = usableBytes(folder);
    if (usable < bytesMin) {
      throw PersistenceError.DISK_FULL
          .as(ErrorKind.INTERNAL)
          .error(
              "Only " + usable + " bytes are free in " + folder + "; " + bytesMin + " are needed");
    }
  }
}
