package io.tallystick.persistence.file;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the files that a command creates as root to the owner of the data folder, so that the
 * service can still write them. Open it before the command, and close it afterwards. It does
 * nothing for other users.
 *
 * <p>What root owned before stays root's. Links are not followed, and a file with several names is
 * skipped, since it may also be outside the folder.
 */
public final class NewFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NewFiles.class);
  private static final Integer ROOT = 0;

  private final Path data;
  private final Path folder;
  private final boolean isRequired;
  private final Set<Path> earlier = new HashSet<>();

  private interface Visit {
    FileVisitResult at(Path ownedByRoot) throws IOException;
  }

  private NewFiles(Path data, Path folder) {
    this.data = data;
    this.folder = folder;
    this.isRequired = isRootInForeignFolder(data);
  }

  /**
   * @param data has the owner and group to give
   * @param folder where the command may create files; it need not exist yet
   */
  public static NewFiles in(Path data, Path folder) {
    NewFiles files = new NewFiles(data, folder);
    files.visit(
        path -> {
          files.earlier.add(path);
          return FileVisitResult.SKIP_SUBTREE;
        });
    return files;
  }

  /**
   * For the repeat of an interrupted command: all of root's files in the data folder count as new.
   */
  public static NewFiles includingEarlier(Path data) {
    return new NewFiles(data, data);
  }

  private static boolean isRootInForeignFolder(Path data) {
    try {
      return "root".equals(System.getProperty("user.name"))
          && data.getFileSystem().supportedFileAttributeViews().contains("unix")
          && !ROOT.equals(Files.getAttribute(data, "unix:uid"));
    } catch (IOException missing) {
      return false;
    }
  }

  @Override
  public void close() {
    visit(
        path -> {
          if (earlier.contains(path)) {
            return FileVisitResult.SKIP_SUBTREE;
          }
          for (String id : List.of("unix:gid", "unix:uid")) {
            Files.setAttribute(path, id, Files.getAttribute(data, id), LinkOption.NOFOLLOW_LINKS);
          }
          return FileVisitResult.CONTINUE;
        });
  }

  private void visit(Visit visit) {
    try {
      if (isRequired && Files.exists(folder)) {
        Path top = folder.toRealPath();
        Files.walkFileTree(top, new Walk(top, visit));
      }
    } catch (IOException e) {
      // The command's own result must still be reported.
      LOG.warn(
          "New files in {} cannot be given to the owner of {}: {}", folder, data, e.toString());
    }
  }

  private static final class Walk extends SimpleFileVisitor<Path> {
    private final Path top;
    private final Visit visit;

    Walk(Path top, Visit visit) {
      this.top = top;
      this.visit = visit;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
        throws IOException {
      if (folder.endsWith("lost+found")) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      FileVisitResult result = visitFile(folder, attributes);
      // A mount point may be root's, and writable for the service's group.
      return folder.equals(top) ? FileVisitResult.CONTINUE : result;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      try {
        Map<String, Object> unix =
            Files.readAttributes(file, "unix:uid,nlink", LinkOption.NOFOLLOW_LINKS);
        boolean hasOneName = attributes.isDirectory() || unix.get("nlink").equals(1);
        return hasOneName && ROOT.equals(unix.get("uid"))
            ? visit.at(file)
            : FileVisitResult.CONTINUE;
      } catch (IOException e) {
        return visitFileFailed(file, e);
      }
    }

    /** A running node deletes files at any time. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      if (failure instanceof NoSuchFileException) {
        return FileVisitResult.CONTINUE;
      }
      throw failure;
    }
  }
}
