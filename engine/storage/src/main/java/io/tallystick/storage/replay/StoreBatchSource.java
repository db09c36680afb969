package io.tallystick.storage.replay;

import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads the history from the local segments. */
public final class StoreBatchSource implements SealedBatchSource {
  private final SealedBatchStore store;
  private final BatchCursor cursor;
  private final long lastHeight;
  private long bytes;
  private long height;

  /** The number and the name of the last batch's file of records. */
  private long fileNumber = -1;

  private String file = "";

  /** Reads heights 1 to {@code lastHeight}. */
  public StoreBatchSource(SealedBatchStore store, long lastHeight) {
    this(store, 1, lastHeight);
  }

  /** Reads heights {@code firstHeight} to {@code lastHeight}. */
  public StoreBatchSource(SealedBatchStore store, long firstHeight, long lastHeight) {
    this.store = store;
    this.height = firstHeight - 1;
    this.cursor = store.scan(firstHeight);
    this.lastHeight = lastHeight;
  }

  @Override
  public Optional<SourcedBatch> next() {
    if (height >= lastHeight || !cursor.next()) {
      return Optional.empty();
    }
    height = cursor.height();
    ByteBuffer sealed = sealedBatch(cursor);
    bytes += sealed.remaining();
    return Optional.of(
        new SourcedBatch(
            sealed.array(),
            0,
            sealed.remaining(),
            fileOf(cursor.firstNumber()),
            store.records().positionOf(cursor.firstNumber())));
  }

  /** Formatting the name costs more than reading a small batch. */
  private String fileOf(long record) {
    long number = record / store.records().settings().recordsPerFile();
    if (number != fileNumber) {
      fileNumber = number;
      file = store.records().fileOf(record).toString();
    }
    return file;
  }

  /** The bytes of the batch at a cursor: header, hash, records and side section. */
  public static ByteBuffer sealedBatch(BatchCursor cursor) {
    int length =
        cursor.header().length + cursor.hash().length + cursor.recordsBytes() + cursor.sideBytes();
    return ByteBuffer.allocate(length)
        .put(cursor.header())
        .put(cursor.hash())
        .put(cursor.records(), 0, cursor.recordsBytes())
        .put(cursor.side(), 0, cursor.sideBytes())
        .flip();
  }

  @Override
  public String place() {
    return store.records().fileOf(store.recordCount()).toString();
  }

  @Override
  public long placeOffset() {
    return store.records().positionOf(store.recordCount());
  }

  /** Number of bytes read. */
  public long bytes() {
    return bytes;
  }
}
