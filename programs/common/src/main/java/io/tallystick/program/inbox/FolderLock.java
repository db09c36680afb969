package io.tallystick.program.inbox;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lock by which one of several servers processes the files of a folder; another takes over when
 * that one ends. The operating system releases it with the process.
 */
public final class FolderLock implements Closeable {
  private static final String NAME = ".turn";

  private final FileChannel file;
  private boolean isHeld;

  public FolderLock(Path folder) throws IOException {
    file =
        FileChannel.open(folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Acquires the lock if it is free. Returns whether this process holds it. */
  public synchronized boolean tryHold() throws IOException {
    isHeld = isHeld || file.tryLock() != null;
    return isHeld;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
