package io.tallystick.persistence.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Real files whose bytes stay in a simulated page cache until the file is synced, and whose names
 * until the folder is. Closing a file or ending the process does not change that. As on Linux, data
 * of a failed fsync is considered clean afterwards: later fsyncs do not save it unless it is
 * written again.
 */
public final class CachingFileAccess implements FileAccess {
  private static final byte[] NOTHING = {};

  /** A file's content under all its names; only synced bytes survive a power loss. */
  private static final class Content {
    private byte[] durable = NOTHING;

    /** Bytes from here to {@link #abandonedEnd} were lost by a failed fsync. */
    private int abandoned;

    private int abandonedEnd;
  }

  private final FileAccess inner = FileAccess.standard();
  private final Map<Path, Content> files = new HashMap<>();
  private final Map<Path, Content> durableFiles = new HashMap<>();
  private final Set<Path> newFolders = new HashSet<>();
  private Predicate<Path> failsToForce = file -> false;

  /** Sets whether every fsync of a file fails from now on. */
  public synchronized void failForces(boolean fail) {
    failsToForce = file -> fail;
  }

  /** From now on, every fsync of this file fails, and no other. */
  public synchronized void failForcesOf(Path file) {
    failsToForce = file::equals;
  }

  @Override
  public FileChannel openForReading(Path file) throws IOException {
    return inner.openForReading(file);
  }

  @Override
  public synchronized FileChannel openForWriting(Path file) throws IOException {
    Content content = files.computeIfAbsent(file, absent -> new Content());
    return new DelegatingChannel(inner.openForWriting(file)) {
      @Override
      public int write(ByteBuffer source, long position) throws IOException {
        int written = super.write(source, position);
        writtenAgain(content, position, written);
        return written;
      }

      @Override
      public void force(boolean metaData) throws IOException {
        super.force(metaData);
        forced(content, file);
      }
    };
  }

  private synchronized void writtenAgain(Content content, long position, int bytes) {
    if (position <= content.abandoned) {
      content.abandoned = Math.max(content.abandoned, (int) position + bytes);
    }
  }

  private synchronized void forced(Content content, Path file) throws IOException {
    byte[] cached = Files.readAllBytes(file);
    if (failsToForce.test(file)) {
      content.abandoned = content.durable.length;
      content.abandonedEnd = cached.length;
      throw new IOException("Input/output error");
    }
    boolean saved = content.abandoned >= content.abandonedEnd;
    content.durable = saved ? cached : Arrays.copyOf(cached, content.abandoned);
  }

  /**
   * Discards everything that was not synced, in all files and folders created through this object.
   */
  public synchronized void losePower() throws IOException {
    for (Path file : files.keySet()) {
      inner.delete(file);
    }
    for (Path folder : newFolders) {
      FileTree.remove(folder);
    }
    durableFiles.keySet().removeIf(file -> newFolders.stream().anyMatch(file::startsWith));
    for (Map.Entry<Path, Content> each : durableFiles.entrySet()) {
      Files.write(each.getKey(), each.getValue().durable);
    }
    files.clear();
    files.putAll(durableFiles);
    newFolders.clear();
  }

  @Override
  public synchronized void replace(Path from, Path to) throws IOException {
    inner.replace(from, to);
    files.put(to, files.remove(from));
  }

  @Override
  public synchronized void delete(Path file) throws IOException {
    inner.delete(file);
    files.remove(file);
  }

  @Override
  public synchronized void forceFolder(Path folder) throws IOException {
    inner.forceFolder(folder);
    newFolders.removeIf(each -> folder.equals(each.getParent()));
    durableFiles.keySet().removeIf(file -> folder.equals(file.getParent()));
    files.forEach(
        (file, content) -> {
          if (folder.equals(file.getParent())) {
            durableFiles.put(file, content);
          }
        });
  }

  @Override
  public synchronized void makeFolder(Path folder) throws IOException {
    for (Path each = folder; !Files.exists(each); each = each.getParent()) {
      newFolders.add(each);
    }
    inner.makeFolder(folder);
  }
}
