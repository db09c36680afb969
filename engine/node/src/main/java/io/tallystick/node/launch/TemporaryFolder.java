package io.tallystick.node.launch;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A folder that only its creator can read. Closing removes it. */
public record TemporaryFolder(Path path) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryFolder.class);

  /**
   * Creates one, and removes those that killed processes of the same user have left.
   *
   * @param abandonedAfter far longer than a folder with this prefix is in use
   */
  public static TemporaryFolder in(Path parent, String prefix, Duration abandonedAfter)
      throws IOException {
    Path own = Files.createTempDirectory(parent, prefix);
    try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, prefix + "*")) {
      Instant before = Files.getLastModifiedTime(own).toInstant().minus(abandonedAfter);
      for (Path other : all) {
        if (Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(own))
            && Files.getLastModifiedTime(other, NOFOLLOW_LINKS).toInstant().isBefore(before)) {
          FileTree.remove(other);
        }
      }
    } catch (IOException problem) {
      LOG.debug("another process may be removing its folder in {}", parent, problem);
    }
    return new TemporaryFolder(own);
  }

  @Override
  public void close() throws IOException {
    FileTree.remove(path);
  }
}
