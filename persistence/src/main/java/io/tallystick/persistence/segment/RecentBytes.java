package io.tallystick.persistence.segment;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * The newest bytes of a family, in a ring off the heap. Long writes bypass the operating system's
 * cache, so the journal and the sorted columns would otherwise read them back from the disk.
 *
 * <p>One thread appends; any thread reads, without a lock. The appending thread advances {@code
 * start} before it overwrites anything, and a reader checks {@code start} again after copying.
 */
final class RecentBytes {
  /** Memory is allocated in blocks of this size, when they are first used. */
  static final int BLOCK_BYTES = 1 << 20;

  private final ByteBuffer[] blocks;

  /** Position in the family of the oldest byte held. */
  private volatile long start;

  /** Position after the newest byte held. */
  private volatile long end;

  /**
   * @param bytesMax size of the ring, rounded down to whole blocks; with none, nothing is held
   * @param position where the next byte will be appended
   */
  RecentBytes(long bytesMax, long position) {
    this.blocks = new ByteBuffer[Math.toIntExact(bytesMax / BLOCK_BYTES)];
    restartAt(position);
  }

  /** Drops everything; the next byte will be appended at this position. */
  void restartAt(long position) {
    start = position;
    end = position;
  }

  void append(byte[] source, int offset, int length) {
    long position = end;
    start = Math.max(start, position + length - (long) blocks.length * BLOCK_BYTES);
    VarHandle.storeStoreFence();
    for (int done = (int) Math.max(0, start - position); done < length; ) {
      long at = position + done;
      int part = Math.min(length - done, BLOCK_BYTES - within(at));
      if (blocks[block(at)] == null) {
        blocks[block(at)] = ByteBuffer.allocateDirect(BLOCK_BYTES);
      }
      blocks[block(at)].put(within(at), source, offset + done, part);
      done += part;
    }
    end = position + length;
  }

  /**
   * Copies bytes if all of them are held.
   *
   * @return false if they must be read from the files; {@code target} may have been changed
   */
  boolean read(long position, byte[] target, int offset, int length) {
    if (position + length > end || position < start) {
      return false;
    }
    for (int done = 0; done < length; ) {
      long at = position + done;
      int part = Math.min(length - done, BLOCK_BYTES - within(at));
      blocks[block(at)].get(within(at), target, offset + done, part);
      done += part;
    }
    VarHandle.acquireFence();
    return position >= start;
  }

  private int block(long position) {
    return (int) (position / BLOCK_BYTES % blocks.length);
  }

  private static int within(long position) {
    return (int) (position % BLOCK_BYTES);
  }
}
