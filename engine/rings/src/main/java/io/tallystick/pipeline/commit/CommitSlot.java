package io.tallystick.pipeline.commit;

import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.checkpoint.CheckpointJob;

/**
 * A committed entry on its way through apply and seal, or a poke that makes the apply thread serve
 * reads.
 */
public final class CommitSlot {
  /** Output of the apply stage; reused for every entry in this slot. */
  public final ApplyOutput output = new ApplyOutput();

  /** The committed entry; null for a poke. */
  public CommittedEntry entry;

  /** The batch's height; 0 if the entry is not a batch. */
  public long height;

  /** A checkpoint that starts right after this batch, or null. */
  CheckpointJob checkpoint;

  /** When the entry reached this node's disk, was settled here, and was applied; for metrics. */
  long durableNanos;

  long settledNanos;
  long appliedNanos;

  /** Rows of the batch if this node proposed it; otherwise 0. */
  int ownRows;

  long balanceCheckLow;
  long balanceCheckHigh;
  int rulesVersion;

  public void set(CommittedEntry newEntry) {
    entry = newEntry;
    height = 0;
    checkpoint = null;
  }

  boolean isBatch() {
    return height > 0;
  }
}
