package io.tallystick.pipeline.commit;

import com.lmax.disruptor.EventHandler;
import io.tallystick.base.Checks;
import io.tallystick.batch.BatchDraft;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.EntryReader;
import io.tallystick.batch.RefusalDigest;
import io.tallystick.batch.Sealer;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.persistence.segment.FixedSegments;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.settlement.Body;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntConsumer;

/**
 * Seals applied batches: computes refusal digest, Merkle log and hash link, then writes to the
 * local files. If the files already contain a batch, because it is applied again after a restart,
 * it is compared and never overwritten.
 */
public final class SealStage implements EventHandler<CommitSlot> {
  /** Receives sealed batches, on this thread. */
  public interface Sealed {
    void sealed(BatchHeader header, byte[] headerBytes, byte[] hash);
  }

  private final Sealer sealer;
  private final SealedBatchStore store;
  private final long termBase;
  private final FixedSegments balanceEntries;
  private final Milestone sealedIndex;
  private final IntConsumer formatUsed;
  private final Sealed listener;
  private final EntryReader reader = new EntryReader();
  private final RefusalDigest refusals = new RefusalDigest();
  private final SealedSide side = new SealedSide();
  private final BatchDraft draft = new BatchDraft();
  private final byte[] headerBytes = new byte[BatchHeader.BYTES];
  private final byte[] hash = new byte[Hash.BYTES];

  /**
   * @param formatUsed receives the format that every replica needed for a batch
   */
  public SealStage(
      Sealer sealer,
      SealedBatchStore store,
      long termBase,
      Milestone sealedIndex,
      IntConsumer formatUsed,
      Sealed listener) {
    this.termBase = termBase;
    this.sealer = sealer;
    this.store = store;
    this.balanceEntries = store.extra(SegmentFamilies.BALANCE_ENTRIES);
    this.sealedIndex = sealedIndex;
    this.formatUsed = formatUsed;
    this.listener = listener;
  }

  @Override
  public void onEvent(CommitSlot slot, long sequence, boolean endOfBatch) {
    if (slot.entry == null) {
      return;
    }
    if (slot.isBatch()) {
      seal(slot);
    }
    long index = slot.entry.index();
    slot.entry = null;
    sealedIndex.advance(index);
  }

  private void seal(CommitSlot slot) {
    ApplyOutput output = slot.output;
    reader.wrap(slot.entry.bytes(), slot.entry.offset(), slot.entry.length());
    side.gather(reader, output);
    draft
        .clear()
        .rulesVersion(slot.rulesVersion)
        .order(
            termBase + slot.entry.term(),
            reader.stampNs(),
            reader.headerFlags(),
            reader.eventCount())
        .records(output.records(), 0, output.recordCount())
        .side(side.bytes(), 0, side.length())
        .formatVersion(BatchFormat.ofSealed(reader.version(), side.isAnnotated()))
        .refusals(refusalDigest(output))
        .balanceCheck(slot.balanceCheckLow, slot.balanceCheckHigh);
    BatchHeader header = sealer.seal(draft);
    Checks.equal(header.height(), slot.height, "height of the sealed batch");
    System.arraycopy(sealer.preamble(), 0, headerBytes, 0, BatchHeader.BYTES);
    System.arraycopy(sealer.preamble(), BatchHeader.BYTES, hash, 0, Hash.BYTES);
    if (slot.height <= store.lastHeight()) {
      compare(slot.height);
    } else {
      append(slot.height, output);
    }
    if (slot.checkpoint != null) {
      slot.checkpoint.sealed(sealer.state());
    }
    formatUsed.accept(
        reader.rulesFormat() >= BatchFormat.LIMITS ? reader.rulesFormat() : header.formatVersion());
    listener.sealed(header, headerBytes, hash);
  }

  private Hash refusalDigest(ApplyOutput output) {
    long[] numbers = output.numbers();
    int[] results = output.results();
    while (reader.nextBody()) {
      int first = reader.bodyFirstEvent();
      for (int row = 0; row < reader.bodyRows(); row++) {
        if (numbers[first + row] == StoredRecord.NONE) {
          refusals.add(
              first + row,
              reader.bodyKind(),
              results[first + row],
              reader.bytes(),
              reader.recordsOffset() + row * Body.RECORD_BYTES);
        }
      }
    }
    return refusals.finish();
  }

  private void append(long height, ApplyOutput output) {
    long already = balanceEntries.count() - output.firstBalanceEntry();
    Checks.equal(already, 0, "balance entries ahead of the batch");
    balanceEntries.append(output.balanceEntries(), 0, output.balanceEntryCount());
    store.append(
        height,
        headerBytes,
        hash,
        output.records(),
        0,
        output.recordCount(),
        side.bytes(),
        0,
        side.length());
  }

  private void compare(long height) {
    if (!Arrays.equals(store.readHash(height), hash)) {
      HexFormat hex = HexFormat.of();
      throw RingError.REPLAY_DIFFERS.error(
          "batch "
              + height
              + ", applied again from the log, has the hash "
              + hex.formatHex(hash)
              + ", but the stored one has "
              + hex.formatHex(store.readHash(height)));
    }
  }
}
