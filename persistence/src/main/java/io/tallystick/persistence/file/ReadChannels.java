package io.tallystick.persistence.file;

import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongFunction;

/**
 * Thread-safe reads of numbered files at any position, with a limited number of open channels.
 *
 * <p>When a reading thread is interrupted, the JDK closes the channel for all threads. A read that
 * finds its channel closed therefore reopens it and continues; only the interrupted thread sees the
 * interrupt.
 */
public final class ReadChannels implements AutoCloseable {
  /** Maximum number of open channels. */
  public static final int OPEN_MAX = 64;

  interface Opener {
    FileChannel open(Path file) throws IOException;
  }

  private interface Fill {
    boolean from(FileChannel channel) throws IOException;
  }

  private record Open(long file, FileChannel channel) {}

  private final Opener opener;
  private final LongFunction<Path> pathOf;
  private final AtomicReferenceArray<Open> slots = new AtomicReferenceArray<>(OPEN_MAX);
  private volatile boolean closed;

  /**
   * @param pathOf the path of a file by its number
   */
  public ReadChannels(FileAccess files, LongFunction<Path> pathOf) {
    this(files::openForReading, pathOf);
  }

  ReadChannels(Opener opener, LongFunction<Path> pathOf) {
    this.opener = opener;
    this.pathOf = pathOf;
  }

  /**
   * Fills the remaining bytes of {@code target} from {@code position} of a file.
   *
   * @return false if the file ends before that; {@code target} then holds the bytes read
   */
  public boolean readFully(long file, long position, ByteBuffer target) {
    return read(file, target, channel -> fill(channel, position, target));
  }

  /**
   * The same for block-aligned buffers and positions, using direct channels. A read that ends
   * within a block has reached the end of the file.
   */
  boolean readBlocks(long file, long position, ByteBuffer target) {
    return read(file, target, channel -> fillBlocks(channel, position, target));
  }

  private boolean read(long file, ByteBuffer target, Fill fill) {
    boolean interrupted = false;
    int start = target.position();
    try {
      while (true) {
        target.position(start);
        Open open = open(file);
        try {
          return fill.from(open.channel());
        } catch (ClosedByInterruptException e) {
          interrupted |= Thread.interrupted();
        } catch (ClosedChannelException e) {
          // Closed by another thread's interrupt or to free a slot: reopen it.
          slots.compareAndSet(slotOf(file), open, null);
        }
      }
    } catch (IOException e) {
      throw StorageFailure.reading(pathOf.apply(file), e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean fill(FileChannel channel, long position, ByteBuffer target)
      throws IOException {
    long at = position;
    while (target.hasRemaining()) {
      int read = channel.read(target, at);
      if (read < 0) {
        return false;
      }
      at += read;
    }
    return true;
  }

  private static boolean fillBlocks(FileChannel channel, long position, ByteBuffer target)
      throws IOException {
    int start = target.position();
    while (target.hasRemaining()) {
      int read = channel.read(target, position + target.position() - start);
      if (read < 0 || target.position() % DirectChannels.BLOCK_BYTES != 0) {
        return false;
      }
    }
    return true;
  }

  private Open open(long file) throws IOException {
    int slot = slotOf(file);
    Open present = slots.get(slot);
    if (present != null && present.file() == file && present.channel().isOpen()) {
      return present;
    }
    if (closed) {
      throw PersistenceError.STORE_CLOSED.error("The store is closed: " + pathOf.apply(file));
    }
    Open fresh = new Open(file, opener.open(pathOf.apply(file)));
    Open old = slots.getAndSet(slot, fresh);
    if (old != null) {
      old.channel().close();
    }
    return fresh;
  }

  /**
   * Drops all open channels, for example after files were truncated or removed; later reads reopen
   * them.
   */
  public void reset() {
    for (int slot = 0; slot < OPEN_MAX; slot++) {
      Open old = slots.getAndSet(slot, null);
      if (old != null) {
        closeQuietly(old.channel());
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    reset();
  }

  private static void closeQuietly(FileChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The channel was only read, so a failed close loses nothing.
      return;
    }
  }

  private static int slotOf(long file) {
    return (int) (file % OPEN_MAX);
  }
}
