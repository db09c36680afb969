package io.tallystick.account.journal;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.ChannelWriter;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one file per entity in a folder, for a single node without Cassandra. An event is its
 * length (u32), CRC32C (u32) and bytes; a torn last event, which was never acknowledged, is cut.
 * The newest snapshot is in a separate {@link ChecksummedFile}: the offset in the file at which
 * later events start (i64), and the snapshot. A single thread reads and writes; the number of
 * waiting operations is limited.
 */
public final class FileJournal implements EntityJournal, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileJournal.class);
  private static final String EVENTS = ".events";
  private static final int HEAD_BYTES = 8;
  private static final int EVENT_BYTES_MAX = 1 << 20;
  private static final int WAITING_MAX = 1_024;

  private final Path folder;
  private final FileAccess files;
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(WAITING_MAX),
          new DaemonThreads("entity-files"));

  /**
   * @param folder created with the first write
   */
  public FileJournal(Path folder, FileAccess files) {
    this.folder = folder;
    this.files = files;
  }

  @Override
  public CompletionStage<Opened> open(String id) {
    return onThread(
        () -> new Entity(folder.resolve(id + EVENTS), folder.resolve(id + ".snapshot")));
  }

  /** Does nothing, since {@link #waiting} returns all existing entities. */
  @Override
  public CompletionStage<Long> noteWaiting(String id, long untilMs) {
    return CompletableFuture.completedStage(Long.MAX_VALUE);
  }

  @Override
  public CompletionStage<Set<String>> waiting() {
    return onThread(
        () -> {
          Set<String> ids = new HashSet<>();
          if (files.exists(folder)) {
            for (Path file : files.list(folder)) {
              String name = file.getFileName().toString();
              if (name.endsWith(EVENTS)) {
                ids.add(name.substring(0, name.length() - EVENTS.length()));
              }
            }
          }
          return ids;
        });
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  private <T> CompletionStage<T> onThread(Work<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      thread.execute(
          () -> {
            try {
              done.complete(work.run());
            } catch (IOException e) {
              done.completeExceptionally(unavailable(e));
            } catch (RuntimeException e) {
              done.completeExceptionally(e);
            } catch (Error fatal) {
              done.completeExceptionally(fatal);
              throw fatal;
            }
          });
    } catch (RejectedExecutionException full) {
      done.completeExceptionally(unavailable(full));
    }
    return done;
  }

  private static TallystickException unavailable(Exception cause) {
    return PersistenceError.POLICY_UNAVAILABLE.retry(
        "the files of policies are not usable: " + cause, 1_000);
  }

  @Override
  public void close() {
    thread.shutdown();
  }

  private final class Entity implements Opened {
    private final Path file;
    private final Path snapshotFile;
    private final List<byte[]> events = new ArrayList<>();
    private Optional<byte[]> snapshot = Optional.empty();
    private long length;
    private volatile int since;
    private boolean broken;

    Entity(Path file, Path snapshotFile) throws IOException {
      this.file = file;
      this.snapshotFile = snapshotFile;
      long from = readSnapshot();
      long size = files.exists(file) ? files.size(file) : 0;
      if (from > size) {
        throw ProtocolError.POLICY_DAMAGED.error(
            file + " ends at byte " + size + ", before its snapshot at " + from);
      }
      length = from;
      if (size > from) {
        read(bytes(from, size));
      }
      since = events.size();
    }

    /**
     * The offset at which to start reading events. If the snapshot is damaged, all events are read,
     * since they contain the same information.
     */
    private long readSnapshot() {
      try {
        byte[] bytes = ChecksummedFile.read(files, snapshotFile).orElse(null);
        if (bytes == null || bytes.length < Long.BYTES) {
          return 0;
        }
        snapshot = Optional.of(Arrays.copyOfRange(bytes, Long.BYTES, bytes.length));
        return LittleEndian.getLong(bytes, 0);
      } catch (TallystickException unreadable) {
        if (unreadable.kind() != ErrorKind.DAMAGED) {
          throw unreadable;
        }
        LOG.warn("reading all events of {}: {}", file, unreadable.getMessage());
        return 0;
      }
    }

    private byte[] bytes(long from, long to) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(to - from));
      try (FileChannel channel = files.openForReading(file)) {
        while (bytes.hasRemaining()) {
          if (channel.read(bytes, from + bytes.position()) < 0) {
            throw new IOException(file + " became shorter while it was being read");
          }
        }
      }
      return bytes.array();
    }

    private void read(byte[] all) {
      int at = 0;
      while (at + HEAD_BYTES <= all.length) {
        int bytes = LittleEndian.getInt(all, at);
        int end = at + HEAD_BYTES + bytes;
        if (bytes < 1 || bytes > EVENT_BYTES_MAX || end > all.length || end < at) {
          break;
        }
        byte[] event = Arrays.copyOfRange(all, at + HEAD_BYTES, end);
        if (LittleEndian.getInt(all, at + 4) != Checksum.crc32c(event, 0, bytes)) {
          break;
        }
        events.add(event);
        at = end;
      }
      length += at;
      if (at < all.length && !isTorn(all, at)) {
        throw ProtocolError.POLICY_DAMAGED.error(file + " is damaged at byte " + length);
      }
    }

    /** Only the last write can be torn, in which case no intact data follows it. */
    private boolean isTorn(byte[] all, int at) {
      if (at + HEAD_BYTES > all.length) {
        return true;
      }
      int bytes = LittleEndian.getInt(all, at);
      return bytes < 1 || (long) at + HEAD_BYTES + bytes >= all.length;
    }

    @Override
    public Optional<byte[]> snapshot() {
      return snapshot;
    }

    @Override
    public List<byte[]> events() {
      return events;
    }

    @Override
    public int sinceSnapshot() {
      return since;
    }

    @Override
    public CompletionStage<Void> append(byte[] event, Optional<byte[]> newSnapshot) {
      return onThread(
          () -> {
            boolean kept = newSnapshot.isPresent() && keep(newSnapshot.get());
            write(event);
            since = kept ? 1 : since + 1;
            return null;
          });
    }

    /** Events are never removed, so failing to store a snapshot loses nothing. */
    private boolean keep(byte[] newSnapshot) {
      byte[] payload = new byte[Long.BYTES + newSnapshot.length];
      LittleEndian.putLong(payload, 0, length);
      System.arraycopy(newSnapshot, 0, payload, Long.BYTES, newSnapshot.length);
      try {
        ChecksummedFile.write(files, snapshotFile, payload);
        return true;
      } catch (TallystickException problem) {
        LOG.warn("cannot store a snapshot: {}", problem.getMessage());
        return false;
      }
    }

    private void write(byte[] event) throws IOException {
      if (broken) {
        throw new IOException("an earlier write failed");
      }
      broken = true;
      files.makeFolder(folder);
      ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + event.length);
      LittleEndian.putInt(frame.array(), 0, event.length);
      LittleEndian.putInt(frame.array(), 4, Checksum.crc32c(event, 0, event.length));
      frame.put(HEAD_BYTES, event);
      try (FileChannel channel = files.openForWriting(file)) {
        channel.truncate(length);
        ChannelWriter.writeFully(channel, length, frame);
        channel.force(true);
      }
      if (length == 0) {
        // The file's name is new, and possibly the folder's as well.
        files.forceFolder(folder);
        files.forceFolder(folder.toAbsolutePath().getParent());
      }
      length += HEAD_BYTES + event.length;
      broken = false;
    }

    @Override
    public void close() {}
  }
}
