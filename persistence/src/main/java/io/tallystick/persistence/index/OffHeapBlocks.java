package io.tallystick.persistence.index;

import io.tallystick.persistence.error.PersistenceError;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Off-heap memory in blocks of equal size. Released blocks are reused first, so that memory use
 * does not depend on the garbage collector. A reader may still access a released block, and must
 * then detect that its content was replaced.
 */
final class OffHeapBlocks {
  static final int BLOCK_BYTES = 1 << 20;

  /** Number of 64-bit values per block. */
  static final int BLOCK_LONGS = BLOCK_BYTES / Long.BYTES;

  /** Access to a block's 64-bit values, by byte offset. */
  static final VarHandle LONGS =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int CACHE_LINE_BYTES = 64;

  private volatile ByteBuffer[] blocks = new ByteBuffer[16];
  private volatile int allocated;
  private int[] free = new int[16];
  private int freeCount;

  /** Returns a block with arbitrary content. */
  synchronized int acquire() {
    if (freeCount > 0) {
      freeCount--;
      return free[freeCount];
    }
    int id = allocated;
    ByteBuffer[] grown = id == blocks.length ? Arrays.copyOf(blocks, id * 2) : blocks;
    grown[id] = allocate();
    // Readers find a block through a descriptor that is published after this write.
    blocks = grown;
    allocated = id + 1;
    return id;
  }

  private static ByteBuffer allocate() {
    try {
      return ByteBuffer.allocateDirect(BLOCK_BYTES + CACHE_LINE_BYTES)
          .alignedSlice(CACHE_LINE_BYTES)
          .order(ByteOrder.LITTLE_ENDIAN);
    } catch (OutOfMemoryError e) {
      throw PersistenceError.OFF_HEAP_MEMORY_EXHAUSTED.error(
          "No off-heap memory is left for the id index; raise -XX:MaxDirectMemorySize", e);
    }
  }

  ByteBuffer block(int id) {
    return blocks[id];
  }

  /** All blocks by number, for {@link #block}; must not be modified. */
  ByteBuffer[] all() {
    return blocks;
  }

  synchronized void release(int id) {
    if (freeCount == free.length) {
      free = Arrays.copyOf(free, freeCount * 2);
    }
    free[freeCount++] = id;
  }

  long allocatedBytes() {
    return (long) allocated * BLOCK_BYTES;
  }
}
