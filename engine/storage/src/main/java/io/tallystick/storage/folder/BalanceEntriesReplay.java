package io.tallystick.storage.folder;

import io.tallystick.batch.BatchFault;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.BalanceEntry;
import io.tallystick.persistence.index.column.RecordSource;
import io.tallystick.persistence.segment.FixedSegments;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Replays records, and compares the stored balance entries with those from the replay, since no
 * hash of the history covers them.
 */
public final class BalanceEntriesReplay implements RecordReplay {
  private final LedgerRecordReplay ledger;
  private final RecordSource stored;
  private final LongSupplier storedCount;
  private byte[] bytes = new byte[0];

  /**
   * @param ledger a ledger in the state at which the verification starts
   * @param stored the balance entries of the whole history
   */
  public BalanceEntriesReplay(LedgerRecordReplay ledger, FixedSegments stored) {
    this(ledger, stored::read, stored::count);
  }

  public BalanceEntriesReplay(
      LedgerRecordReplay ledger, RecordSource stored, LongSupplier storedCount) {
    this.ledger = ledger;
    this.storedCount = storedCount;
    this.stored = stored;
  }

  @Override
  public Optional<BatchFault> replay(SealedBatch batch) {
    return ledger.replay(batch).or(() -> entriesFault(ledger.output()));
  }

  private Optional<BatchFault> entriesFault(ApplyOutput made) {
    int count = made.balanceEntryCount();
    long first = made.firstBalanceEntry();
    if (count == 0) {
      return Optional.empty();
    }
    if (storedCount.getAsLong() < first + count) {
      return fault(
          "balance entries through " + (first + count - 1), storedCount.getAsLong() + " entries");
    }
    int length = count * BalanceEntry.BYTES;
    if (bytes.length < length) {
      bytes = new byte[length];
    }
    stored.read(first, count, bytes, 0);
    int differs = Arrays.mismatch(bytes, 0, length, made.balanceEntries(), 0, length);
    return differs < 0
        ? Optional.empty()
        : fault(
            "the entry from the replay",
            "a different entry " + (first + differs / BalanceEntry.BYTES));
  }

  /** The error concerns no byte of the batch. */
  private static Optional<BatchFault> fault(String expected, String found) {
    return Optional.of(new BatchFault(0, 0, "balance_entries", expected, found));
  }
}
