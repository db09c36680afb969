package io.tallystick.storage.folder;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.Pacer;
import io.tallystick.persistence.index.IdChecks;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.storage.lifecycle.Chore;

/** Keeps the {@link IdChecks} up to date, and puts them in front of the id index's record reads. */
final class IdScreen implements AutoCloseable {
  /** The newest records are in memory, so a retry's record is cheaper to read than its check. */
  private static final long RECENT_RECORDS = 1 << 18;

  private static final Chore.Pauses PAUSES = new Chore.Pauses(100, 60_000);

  /** Limits the first start of a folder without checks, which reads all records. */
  private static final int DUTY_PERCENT = 33;

  private final IdChecks checks;
  private final Chore upkeep;

  /** Null while there is nothing to do, since a pause must not count as work. */
  private Pacer pacer;

  IdScreen(NodeFolder folder, SealedBatchStore store, IdIndex index, FileAccess files) {
    CheckedRecords records = store.checkedRecords(CheckedRecords.BlockProof.NONE);
    this.checks = IdChecks.open(folder.index(), records, StoredRecord.BYTES, files);
    index.screenWith(
        (kind, number, idHigh, idLow) ->
            kind != TransferLookup.TRANSFER
                || number >= store.recordCount() - RECENT_RECORDS
                || !checks.excludes(number, idHigh, idLow));
    this.upkeep = new Chore("id-checks", PAUSES, isEnding -> !isEnding.getAsBoolean() && extend());
  }

  private boolean extend() {
    Pacer working = pacer == null ? new Pacer(DUTY_PERCENT, () -> false) : pacer;
    pacer = null;
    if (!checks.extend()) {
      return false;
    }
    working.rest();
    pacer = working;
    return true;
  }

  @Override
  public void close() {
    upkeep.close();
    checks.close();
  }
}
