package io.tallystick.persistence.file;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/**
 * The lock of a data folder, held by at most one process. The operating system releases it when the
 * process ends, so a killed node never blocks the next one. The owner's process id is stored in a
 * separate file, only for messages.
 */
public final class DataFolderLock implements AutoCloseable {
  public static final String LOCK_FILE = "node.lock";

  /** Name of the file with the owner: process id, space, start in ms since 1970. */
  public static final String OWNER_FILE = "node.pid";

  private final Path folder;
  private final FileChannel channel;
  private final FileLock lock;

  private DataFolderLock(Path folder, FileChannel channel, FileLock lock) {
    this.folder = folder;
    this.channel = channel;
    this.lock = lock;
  }

  /**
   * Locks the folder, creating it if missing.
   *
   * @throws TallystickException UNAVAILABLE, {@code data_folder_in_use}, if another process holds
   *     it
   */
  public static DataFolderLock take(Path folder) {
    try {
      Files.createDirectories(folder);
      String self = self();
      // POSIX drops all locks of a process on a file as soon as it closes any descriptor of that
      // file. A second attempt within this process must therefore not open the locked file at all.
      if (self.equals(owner(folder))) {
        throw inUse(folder);
      }
      FileChannel channel =
          FileChannel.open(
              folder.resolve(LOCK_FILE), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
      FileLock lock = tryLock(channel, false);
      if (lock == null) {
        channel.close();
        throw inUse(folder);
      }
      writeOwner(folder, self);
      return new DataFolderLock(folder, channel, lock);
    } catch (IOException e) {
      throw StorageFailure.writing(folder.resolve(LOCK_FILE), e);
    }
  }

  /** Whether a process holds the lock. Writes nothing, so it also works on a read-only disk. */
  public static boolean isHeld(Path folder) {
    Path file = folder.resolve(LOCK_FILE);
    try {
      if (!Files.exists(file)) {
        return false;
      }
      // As in take, this process must not open a file that it has locked.
      if (self().equals(owner(folder))) {
        return true;
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        return tryLock(channel, true) == null;
      }
    } catch (IOException e) {
      throw StorageFailure.reading(file, e);
    }
  }

  /**
   * The same as a check.
   *
   * @throws TallystickException UNAVAILABLE, {@code data_folder_in_use}
   */
  public static void requireFree(Path folder) {
    try {
      if (isHeld(folder)) {
        throw inUse(folder);
      }
    } catch (IOException e) {
      throw StorageFailure.reading(folder.resolve(OWNER_FILE), e);
    }
  }

  private static FileLock tryLock(FileChannel channel, boolean isShared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, isShared);
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private static void writeOwner(Path folder, String self) throws IOException {
    try (FileChannel owner =
        FileChannel.open(
            folder.resolve(OWNER_FILE),
            StandardOpenOption.WRITE,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      ChannelWriter.writeFully(owner, 0, ByteBuffer.wrap(self.getBytes(StandardCharsets.US_ASCII)));
    }
  }

  private static String self() {
    ProcessHandle process = ProcessHandle.current();
    long startedMs = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    return process.pid() + " " + startedMs;
  }

  private static String owner(Path folder) throws IOException {
    Path file = folder.resolve(OWNER_FILE);
    return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).trim() : "";
  }

  private static TallystickException inUse(Path folder) throws IOException {
    String owner = owner(folder);
    int space = owner.indexOf(' ');
    String pid = space < 0 ? "unknown" : owner.substring(0, space);
    return PersistenceError.DATA_FOLDER_IN_USE.error(
        "The data folder " + folder + " is in use by the running process " + pid);
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(folder.resolve(OWNER_FILE));
      lock.release();
      channel.close();
    } catch (IOException e) {
      throw StorageFailure.writing(folder.resolve(LOCK_FILE), e);
    }
  }
}
