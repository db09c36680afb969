package io.tallystick.query;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.SettledIds;

/** Finds stored records by the ids of transfers. For read threads. */
final class SettledTransfers {
  private final IdIndex index;
  private final SealedBatchStore store;
  private final CheckedRecords records;

  SettledTransfers(IdIndex index, SealedBatchStore store, CheckedRecords records) {
    this.index = index;
    this.store = store;
    this.records = records;
  }

  /** The number of its record (created, or refused with a used-up id), or NONE. */
  long find(long idHigh, long idLow) {
    return find(TransferLookup.TRANSFER, idHigh, idLow);
  }

  /** The number of the record that resolved a pending transfer, or NONE while it is open. */
  long resolution(long idHigh, long idLow) {
    return find(TransferLookup.RESOLUTION, idHigh, idLow);
  }

  private long find(int what, long idHigh, long idLow) {
    byte[] record = new byte[StoredRecord.BYTES];
    return index.find(
        what,
        idHigh,
        idLow,
        store.recordCount(),
        (kind, number, high, low) -> {
          records.read(number, record, 0);
          return SettledIds.holds(record, 0, kind, high, low);
        });
  }
}
