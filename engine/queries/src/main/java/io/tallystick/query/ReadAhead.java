package io.tallystick.query;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.index.column.RecordSource;

/**
 * Serves reads of single records from a small block, since neighbouring posts usually resolve
 * neighbouring holds. For one query on one thread.
 */
final class ReadAhead implements RecordSource {
  /** 5.5 KiB: hardly slower to read than one record. */
  private static final int BLOCK_RECORDS = 32;

  private final RecordSource source;
  private final long recordCount;
  private final byte[] block = new byte[BLOCK_RECORDS * StoredRecord.BYTES];
  private long first;
  private int count;
  private long pagesRead;

  ReadAhead(RecordSource source, long recordCount) {
    this.source = source;
    this.recordCount = recordCount;
  }

  @Override
  public void read(long number, int records, byte[] target, int offset) {
    if (records > 1) {
      fetch(number, records, target, offset);
      return;
    }
    if (number < first || number >= first + count) {
      first = number - number % BLOCK_RECORDS;
      count = (int) Math.min(BLOCK_RECORDS, recordCount - first);
      fetch(first, count, block, 0);
    }
    System.arraycopy(
        block, (int) (number - first) * StoredRecord.BYTES, target, offset, StoredRecord.BYTES);
  }

  private void fetch(long number, int records, byte[] target, int offset) {
    source.read(number, records, target, offset);
    pagesRead += pages(records);
  }

  /** Work done, in pages of 4 KiB. */
  long pagesRead() {
    return pagesRead;
  }

  /** Pages of 4 KiB that consecutive records occupy; at least 1. */
  static long pages(long records) {
    return Math.max(1, records * StoredRecord.BYTES / TransferScan.PAGE_BYTES);
  }
}
