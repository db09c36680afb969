package io.tallystick.cli.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.base.process.Waiting;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.Json;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads and writes a cluster's file. The file is replaced atomically, so readers see a complete
 * one, and changed under a lock, so that concurrent commands lose no change.
 */
public final class ClusterStore {
  private static final long LOCK_MS_MAX = 10_000;
  private static final long LOCK_RETRY_MS = 20;

  private final ClusterFolder folder;

  public ClusterStore(ClusterFolder folder) {
    this.folder = folder;
  }

  /** Whether a cluster was ever started in this folder. */
  public boolean exists() {
    return Files.isRegularFile(folder.file());
  }

  /**
   * @throws TallystickException {@code cluster_not_found}, {@code cluster_file_malformed}, {@code
   *     cluster_file_failed}
   */
  public ClusterFile load() {
    Path path = folder.file();
    try {
      return ClusterFileJson.read(Json.parseOrNull(Files.readAllBytes(path)), path);
    } catch (NoSuchFileException missing) {
      throw CommandError.CLUSTER_NOT_FOUND.error(
          "There is no cluster in "
              + folder.root()
              + ": start one with ./tallystick cluster start, or set its folder with "
              + "--data.",
          missing);
    } catch (IOException problem) {
      throw failed("read", problem);
    }
  }

  /** Writes the file of a new cluster. */
  void create(ClusterFile file) {
    writeLocked(() -> file);
  }

  /** Changes the file. */
  void update(UnaryOperator<ClusterFile> change) {
    writeLocked(() -> change.apply(load()));
  }

  /** The content is computed under the lock. */
  private void writeLocked(Supplier<ClusterFile> content) {
    try {
      Files.createDirectories(folder.root());
      try (FileChannel channel =
          FileChannel.open(folder.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock(channel);
        write(content.get());
      }
    } catch (IOException problem) {
      throw failed("written", problem);
    }
  }

  /** Waits for the lock, which is released when the channel is closed. */
  private void lock(FileChannel channel) throws IOException {
    long end = System.nanoTime() + Waiting.nanos(LOCK_MS_MAX);
    while (System.nanoTime() < end) {
      try {
        if (channel.tryLock() != null) {
          return;
        }
      } catch (OverlappingFileLockException ofThisProcess) {
        // Held by another thread of this process, such as the one that Ctrl-C starts.
        Thread.onSpinWait();
      }
      Waiting.pause(LOCK_RETRY_MS);
    }
    throw CommandError.CLUSTER_FILE_BUSY.error(
        "Another command holds the lock " + folder.lock() + "; try again.");
  }

  private void write(ClusterFile file) throws IOException {
    Path next = folder.file().resolveSibling("cluster.json.next");
    byte[] text =
        (ClusterFileJson.write(file).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    WholeFile.replace(folder.file(), next, text);
  }

  private TallystickException failed(String what, IOException problem) {
    return CommandError.CLUSTER_FILE_FAILED.error(
        folder.file() + " cannot be " + what + ": " + problem, problem);
  }
}
