package io.tallystick.persistence.index;

import io.tallystick.persistence.file.FileAccess;
import java.nio.file.Path;

/**
 * Replaces the class of the same name to measure the cost of the id index: stores no ids and finds
 * none, so a repeated id counts as new.
 */
public final class IdIndex implements IdTable, AutoCloseable {
  /** Number of ids for which parallel preloading pays off. */
  public static final int TOUCH_GROUP = 32;

  private static final IndexStats EMPTY = new IndexStats(0, 0, 0, 0, -1, 0, 0);

  private IdIndex() {}

  /** Opens an index without content or files. */
  public static IdIndex open(
      Path folder,
      IndexSettings settings,
      long recordCount,
      DurableRecords durable,
      IndexEvents events,
      FileAccess files) {
    return new IdIndex();
  }

  /** Returns the same hash for every id. */
  @Override
  public long hash(int kind, long idHigh, long idLow) {
    return 0;
  }

  public void insert(int kind, long idHigh, long idLow, long number) {}

  @Override
  public void insertBatch(long[] hashes, long[] numbers, int from, int count) {}

  public void insert(long hash, long number) {}

  public void screenWith(Confirm first) {}

  @Override
  public long find(int kind, long idHigh, long idLow, long below, Confirm confirm) {
    return NONE;
  }

  public long find(long hash, int kind, long idHigh, long idLow, long below, Confirm confirm) {
    return NONE;
  }

  /** Reports all ids as new. */
  @Override
  public long unknown(long[] hashes, int from, int count) {
    return count == 0 ? 0 : -1L >>> (Long.SIZE - count);
  }

  /** No records are covered. */
  public long coveredThrough() {
    return EMPTY.coveredThrough();
  }

  public void seal() {}

  public void verify() {}

  /** Uses no off-heap memory. */
  public long offHeapBytes() {
    return EMPTY.offHeapBytes();
  }

  /** Statistics of an empty index. */
  public IndexStats stats() {
    return EMPTY;
  }

  @Override
  public void close() {}
}
