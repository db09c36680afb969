package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.StorageFailure;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/**
 * Checks at a start that the node can use its folders. Some are first written hours later, such as
 * that of the checkpoints.
 */
public final class FolderAccess {
  private FolderAccess() {}

  /**
   * Requires that every folder of the node is writable, and every file in them readable. What a
   * recovery has set aside is not checked.
   *
   * @throws TallystickException {@code folder_read_only}
   */
  public static void require(NodeFolder data, boolean hasChildCassandra) {
    List.of(
            data.log(),
            data.segments(),
            data.index(),
            data.checkpoints(),
            data.columns(),
            data.publicLog(),
            data.policies(),
            data.discarded(),
            data.restored().root())
        .forEach(part -> require(data, part));
    if (hasChildCassandra) {
      require(data, data.cassandra());
    }
    if (Files.exists(data.root()) && !Files.isWritable(data.root())) {
      throw refused(data, new AccessDeniedException(data.root().toString()));
    }
  }

  private static void require(NodeFolder data, Path part) {
    try {
      if (Files.exists(part)) {
        Files.walkFileTree(part.toRealPath(), new Walk());
      }
    } catch (AccessDeniedException denied) {
      throw refused(data, denied);
    } catch (IOException e) {
      throw StorageFailure.reading(part, e);
    }
  }

  private static TallystickException refused(NodeFolder data, AccessDeniedException denied) {
    return PersistenceError.FOLDER_READ_ONLY.error(
        "%1$s is read-only or unreadable for the user %2$s. If another user owns it, run: chown -R %2$s: %3$s"
            .formatted(denied.getFile(), System.getProperty("user.name"), data.root()),
        denied);
  }

  private static final class Walk extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
        throws IOException {
      return check(folder, Files.isWritable(folder));
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      return check(file, Files.isReadable(file));
    }

    private FileVisitResult check(Path path, boolean isUsable) throws IOException {
      return isUsable
          ? FileVisitResult.CONTINUE
          : visitFileFailed(path, new AccessDeniedException(path.toString()));
    }

    /** A folder may be a disk of its own, and a process that still runs on it may delete files. */
    @Override
    public FileVisitResult visitFileFailed(Path path, IOException failure) throws IOException {
      if (path.endsWith("lost+found")
          || failure instanceof NoSuchFileException
          || Files.notExists(path)) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      throw failure;
    }
  }
}
