package io.tallystick.query;

import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.SegmentFamilies;

/**
 * Readers of a node's local files.
 *
 * @param stored records, verified block by block with the Merkle log
 * @param records the same, including inherited fields
 */
record StoredFiles(
    SealedBatchStore store,
    BatchReader batches,
    CheckedRecords stored,
    SettledRecords records,
    SettledTransfers transfers,
    HistoryPages history,
    TransferPages transferPages) {

  static StoredFiles of(IdIndex index, SealedBatchStore store, TransferColumns columns) {
    CheckedRecords stored = BlockRoots.records(store);
    SettledRecords records = new SettledRecords(stored::read);
    return new StoredFiles(
        store,
        new BatchReader(store),
        stored,
        records,
        new SettledTransfers(index, store, stored),
        new HistoryPages(
            records, store::recordCount, store.checkedExtra(SegmentFamilies.BALANCE_ENTRIES)),
        new TransferPages(columns, records, store::recordCount, () -> new RecordKeys(store)));
  }
}
