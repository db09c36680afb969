package io.tallystick.simulation.node;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.index.IdTable;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.commit.SettledIds;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.replay.SegmentReplay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * The local files of a simulated node, opened like those of a real one: segments checked since the
 * newest checkpoint and truncated to the last complete batch, ids inserted again from the records,
 * and the ledger from the newest intact checkpoint.
 */
final class NodeStores {
  static final Path SEGMENTS = Path.of("/data/segments");
  static final Path CHECKPOINTS = Path.of("/data/checkpoints");

  final SealedBatchStore store;
  final SimulatedCheckpoints checkpoints;
  final IdTable ids;
  final LedgerPast past;
  private RecoveredLedger restored;

  private NodeStores(
      SealedBatchStore store,
      SimulatedCheckpoints checkpoints,
      IdTable ids,
      LedgerPast past,
      SimulatedCheckpoints.Loaded loaded,
      UUID group) {
    this.store = store;
    this.checkpoints = checkpoints;
    this.ids = ids;
    this.past = past;
    this.restored =
        loaded == null
            ? new RecoveredLedger(
                new Ledger(Bounds.LEDGER, past.lookup()), SealState.genesis(group, 1), 0, false)
            : new RecoveredLedger(
                Ledger.restore(Bounds.LEDGER, past.lookup(), loaded.pages()),
                loaded.chain(),
                loaded.logIndex(),
                loaded.unitOpen());
  }

  /**
   * @throws TallystickException DAMAGED if durable data has changed
   */
  static NodeStores open(FileAccess files, UUID group, NodeBuild build) {
    SimulatedCheckpoints checkpoints = new SimulatedCheckpoints(files, CHECKPOINTS);
    try {
      SealedBatchStore store =
          SealedBatchStore.open(
              SEGMENTS,
              BatchLinks.settings(),
              BatchLinks.CHECK,
              Math.max(1, checkpoints.newestHeight()),
              files);
      IdTable ids = idsOf(store, build);
      checkpoints.forceSegmentsWith(store::forceAll);
      LedgerPast past = new LedgerPast(store, ids, Bounds.COMMIT_SLOTS);
      NodeStores opened =
          new NodeStores(store, checkpoints, ids, past, checkpoints.newest(), group);
      long height = opened.restored.chain().head().height();
      if (height > store.lastHeight()) {
        throw StorageError.SEGMENTS_BEHIND_CHECKPOINT.error(
            "checkpoint at " + height + ", batches to " + store.lastHeight());
      }
      return opened;
    } catch (IOException e) {
      throw StorageFailure.reading(CHECKPOINTS, e);
    }
  }

  /** The ledger with which this process continues. */
  Ledger ledger() {
    return restored.ledger();
  }

  /**
   * The ledger from which the log continues. If the log starts after the checkpoint, the stored
   * batches in between are replayed.
   */
  RecoveredLedger restored(long firstLogIndex) {
    return firstLogIndex > restored.logIndex() + 1 ? replayStored(firstLogIndex - 1) : restored;
  }

  /** The ledger at the end of the stored batches. */
  RecoveredLedger replayStored() {
    return replayStored(restored.logIndex());
  }

  private RecoveredLedger replayStored(long logIndex) {
    SealState end = SegmentReplay.run(store, restored.ledger(), restored.chain());
    boolean unitOpen =
        SegmentReplay.unitOpenAfter(store, restored.chain(), end, restored.unitOpen());
    restored = new RecoveredLedger(restored.ledger(), end, logIndex, unitOpen);
    return restored;
  }

  private static IdTable idsOf(SealedBatchStore store, NodeBuild build) {
    IdTable ids = build.ids(new MemoryIds());
    SettledIds.insertFrom(ids, store, 0);
    return ids;
  }
}
