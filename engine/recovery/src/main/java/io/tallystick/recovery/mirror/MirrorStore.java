package io.tallystick.recovery.mirror;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.archive.Pack;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.replay.BatchWalk;
import io.tallystick.storage.replay.SegmentReplay;
import io.tallystick.storage.replay.StoreRestorer;
import java.util.Optional;

/** A mirror's batches, indexes and ledger. Not thread-safe. */
final class MirrorStore implements AutoCloseable {
  private final LocalStore local;
  private final Ledger ledger;
  private final StoreRestorer restorer;
  private SealState end;
  private long checkpointHeight;

  /** Replays the batches after the newest checkpoint. */
  MirrorStore(NodeFolder data, NodeSettings settings, GroupIdentity group) {
    // A failed index fails the next insert too, and is rebuilt from the segments at the start.
    this.local = LocalStore.open(data, settings, group, problem -> {});
    RecoveredLedger checkpoint = local.newest();
    this.ledger = checkpoint.ledger();
    this.checkpointHeight = checkpoint.chain().head().height();
    this.end = SegmentReplay.run(local.store(), ledger, checkpoint.chain());
    this.restorer = StoreRestorer.after(local.store(), local.index(), ledger, end);
  }

  SealState end() {
    return end;
  }

  /**
   * Verifies and stores the batches of the current pack. Those that were stored before a kill are
   * only compared.
   *
   * @throws TallystickException {@code pack_damaged}; the store must then be opened again
   */
  void append(PackSequence packs) {
    long height = packs.head().from()[BatchStoreSettings.FRAMES];
    while (height < end.head().height() && packs.hasBatch()) {
      byte[] stored = local.store().readHash(++height);
      if (!Hash.of(stored, 0).matches(packs.nextBatch(), BatchHeader.BYTES)) {
        throw Pack.damaged(packs.place(), "its batch " + height + " differs from the mirror's");
      }
    }
    end =
        BatchWalk.to(
            packs.head().lastHeight(),
            end,
            new PackBatches(packs),
            restorer,
            fault -> Pack.damaged(packs.place(), fault));
  }

  private record PackBatches(PackSequence packs) implements SealedBatchSource {
    @Override
    public Optional<SourcedBatch> next() {
      if (!packs.hasBatch()) {
        return Optional.empty();
      }
      byte[] batch = packs.nextBatch();
      return Optional.of(new SourcedBatch(batch, 0, batch.length, place(), 0));
    }

    @Override
    public String place() {
      return packs.place();
    }

    @Override
    public long placeOffset() {
      return 0;
    }
  }

  void force() {
    local.store().forceAll();
  }

  boolean lacksCheckpoint() {
    return end.head().height() > checkpointHeight;
  }

  void checkpoint() {
    local.checkpointNow(new RecoveredLedger(ledger, end, 0, false));
    checkpointHeight = end.head().height();
  }

  @Override
  public void close() {
    local.close();
  }
}
