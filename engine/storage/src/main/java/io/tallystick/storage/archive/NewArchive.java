package io.tallystick.storage.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.storage.error.StorageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An operator's permission to begin an archive in an empty folder. It is a file in that folder, so
 * it is absent whenever the folder's disk is. The node deletes it when it begins.
 */
public final class NewArchive {
  private static final String MARK = "new-archive";

  private NewArchive() {}

  /**
   * Creates the folder if it is missing. Works beside a running node, and can be repeated.
   *
   * @throws TallystickException UNPROCESSABLE, {@code archive_not_empty}
   */
  public static void allow(Path folder) {
    FileAccess files = FileAccess.standard();
    if (new PackFolder(folder, files).hasPacks()) {
      throw StorageError.ARCHIVE_NOT_EMPTY.error(
          folder + " already has an archive. Keep it, and name an empty folder");
    }
    try {
      files.makeFolder(folder);
    } catch (IOException e) {
      throw StorageFailure.writing(folder, e);
    }
    ChecksummedFile.write(files, folder.resolve(MARK), new byte[0]);
  }

  static boolean isAllowed(Path folder) {
    return Files.exists(folder.resolve(MARK));
  }

  static void use(Path folder) {
    try {
      FileAccess.standard().delete(folder.resolve(MARK));
      FileAccess.standard().forceFolder(folder);
    } catch (IOException e) {
      throw StorageFailure.writing(folder, e);
    }
  }
}
