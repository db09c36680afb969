package io.tallystick.query;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SideReader;
import io.tallystick.batch.SubmittingKeys;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.util.function.LongToIntFunction;

/**
 * Finds the keys that submitted transfers, by record number. Each batch is read once for adjacent
 * records. For a single call on a read thread.
 */
final class RecordKeys implements LongToIntFunction {
  private final SealedBatchStore store;
  private final SubmittingKeys keys = new SubmittingKeys();
  private BatchHeader batch;

  RecordKeys(SealedBatchStore store) {
    this.store = store;
  }

  /** Number of the submitting key for a record; 0 if its batch contains none. */
  @Override
  public int applyAsInt(long number) {
    if (batch == null || number < batch.firstRecord() || number >= batch.recordsThrough()) {
      long height = store.heightOfNumber(number);
      batch = BatchHeader.decode(store.readHeader(height), 0);
      keys.clear();
      if (batch.isAnnotated()) {
        keys.read(SideReader.ofChecked(store.readSide(height)));
      }
    }
    return keys.at((int) (number - batch.firstRecord()));
  }
}
