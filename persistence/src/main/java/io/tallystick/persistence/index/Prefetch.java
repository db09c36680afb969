package io.tallystick.persistence.index;

import java.nio.ByteBuffer;

/**
 * Preloads several memory locations in parallel. A processor overlaps only the cache misses of
 * loads that are close together in the code (within some hundred instructions). Computing all
 * locations first and then loading them in a tight loop doubles the number of parallel loads. Not
 * thread-safe.
 */
final class Prefetch {
  private final int[] blocks = new int[IdTable.TOGETHER_MAX];
  private final int[] offsets = new int[IdTable.TOGETHER_MAX];
  private int count;
  private long loaded;

  void clear() {
    count = 0;
  }

  /** Adds a location: block number and byte offset. */
  void add(int block, int offset) {
    blocks[count] = block;
    offsets[count] = offset;
    count++;
  }

  int block(int i) {
    return blocks[i];
  }

  int offset(int i) {
    return offsets[i];
  }

  /** Loads all locations. */
  void load(ByteBuffer[] from) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += from[blocks[i]].get(offsets[i]);
    }
    loaded += sum;
  }

  /** Prevents the loads from being optimised away; has no meaning. */
  long loaded() {
    return loaded;
  }
}
