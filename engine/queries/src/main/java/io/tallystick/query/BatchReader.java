package io.tallystick.query;

import io.tallystick.base.LittleEndian;
import io.tallystick.batch.BatchHeader;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.persistence.segment.StoredBatch;
import io.tallystick.settlement.Views.BatchRow;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads sealed batches from the local store. Thread-safe. */
public final class BatchReader {
  private final SealedBatchStore store;

  BatchReader(SealedBatchStore store) {
    this.store = store;
  }

  Optional<BatchRow> at(long height) {
    return height < 1 || height > store.lastHeight()
        ? Optional.empty()
        : Optional.of(row(store.readHeader(height), store.readHash(height)));
  }

  List<BatchRow> after(long height, int limit) {
    List<BatchRow> rows = new ArrayList<>();
    long last = store.lastHeight();
    for (long next = Math.max(0, height) + 1; next <= last && rows.size() < limit; next++) {
      rows.add(row(store.readHeader(next), store.readHash(next)));
    }
    return rows;
  }

  /** The height of the sealed batch that contains the event with this timestamp. */
  long heightOfTime(long timestamp) {
    long low = 1;
    long high = store.lastHeight();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (BatchHeader.decode(store.readHeader(middle), 0).stampNs() < timestamp) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Numbers of a batch's records; null if the batch does not exist. */
  NumberRange numbersOf(long height) {
    return height < 1 || height > store.lastHeight() ? null : store.numbersOf(height);
  }

  /** The bytes of a sealed batch, after verifying its checksums. */
  Optional<byte[]> bytes(long height) {
    if (height < 1 || height > store.lastHeight()) {
      return Optional.empty();
    }
    StoredBatch batch = whole(height);
    byte[][] parts = {batch.header(), batch.hash(), batch.records(), batch.side()};
    ByteBuffer sealed =
        ByteBuffer.allocate(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    for (byte[] part : parts) {
      sealed.put(part);
    }
    return Optional.of(sealed.array());
  }

  /** Batches above a height, each preceded by its length; see {@code Queries.sealedBatches}. */
  byte[] manyBytes(long afterHeight, int limit, int bytesMax) {
    ByteArrayOutputStream many = new ByteArrayOutputStream();
    byte[] length = new byte[Integer.BYTES];
    for (int count = 0; count < limit; count++) {
      Optional<byte[]> batch = bytes(afterHeight + 1 + count);
      boolean isFull =
          count > 0 && batch.isPresent() && many.size() + batch.get().length > bytesMax;
      if (batch.isEmpty() || isFull) {
        break;
      }
      LittleEndian.putInt(length, 0, batch.get().length);
      many.writeBytes(length);
      many.writeBytes(batch.get());
    }
    return many.toByteArray();
  }

  /** A whole batch, after verifying its checksums. */
  StoredBatch whole(long height) {
    return store.readBatch(height);
  }

  public static BatchRow row(byte[] headerBytes, byte[] hash) {
    BatchHeader header = BatchHeader.decode(headerBytes, 0);
    return new BatchRow(
        header.height(),
        header.term(),
        header.epoch(),
        header.rulesVersion(),
        header.firstRecord(),
        header.recordCount(),
        header.stampNs(),
        header.closesJournalUnit(),
        hash,
        header.previousHash().toBytes(),
        header.merkleRoot().toBytes(),
        header.refusalDigest().toBytes(),
        header.sideDigest().toBytes(),
        headerBytes);
  }
}
