package io.tallystick.storage.replay;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.storage.error.StorageError;

/**
 * Updates a ledger to the end of the stored batches by replaying their records, after verifying
 * each batch. Used if the log does not contain what follows the ledger's state.
 */
public final class SegmentReplay {
  private SegmentReplay() {}

  /**
   * @param ledger new, or from a checkpoint
   * @param from the ledger's position in the history; its epoch is kept if the batches end in an
   *     earlier one
   * @return the new end; {@code from} itself if there was nothing to do
   * @throws TallystickException DAMAGED {@code segments_damaged}; the ledger is then unusable
   */
  public static SealState run(SealedBatchStore store, Ledger ledger, SealState from) {
    BatchHead begin = from.head();
    requireLinked(store, begin);
    return BatchWalk.to(
        store.lastHeight(),
        from,
        new StoreBatchSource(store, begin.height() + 1, store.lastHeight()),
        new LedgerRecordReplay(ledger),
        SegmentReplay::damaged);
  }

  /** Whether the journal unit is open at the end of a replay, which may have been empty. */
  public static boolean unitOpenAfter(
      SealedBatchStore store, SealState from, SealState end, boolean openBefore) {
    return end.equals(from) ? openBefore : unitOpenAt(store, end.head().height());
  }

  /** Whether the journal unit is open after that batch. */
  public static boolean unitOpenAt(SealedBatchStore store, long height) {
    return height > 0 && !BatchHeader.decode(store.readHeader(height), 0).closesJournalUnit();
  }

  /** The checkpoint must belong to this history, even if no batch follows that links to it. */
  private static void requireLinked(SealedBatchStore store, BatchHead begin) {
    if (begin.height() > 0 && !begin.hash().equals(Hash.of(store.readHash(begin.height()), 0))) {
      throw damaged("the checkpoint of height " + begin.height() + " has another hash");
    }
  }

  private static TallystickException damaged(String what) {
    return StorageError.SEGMENTS_DAMAGED.error(
        "the log does not contain what follows the newest usable checkpoint, and the stored"
            + " batches are damaged: "
            + what
            + "; run recover");
  }
}
