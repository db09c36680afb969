package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ordering.log.SettledElsewhere;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FreeSpace;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.index.IndexEvents;
import io.tallystick.persistence.index.IndexSettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.commit.SettledIds;
import io.tallystick.query.TransferColumns;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.replay.SegmentReplay;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local files of a node, cut after the same last complete batch, and the ledger from the newest
 * checkpoint.
 */
public final class LocalStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalStore.class);

  private final SealedBatchStore store;
  private final IdIndex index;
  private final IdScreen screen;
  private final TransferColumns columns;
  private final LedgerPast past;
  private final Checkpoints checkpoints;
  private RecoveredLedger restored;

  private LocalStore(
      SealedBatchStore store,
      IdIndex index,
      IdScreen screen,
      TransferColumns columns,
      LedgerPast past,
      Checkpoints checkpoints,
      RecoveredLedger restored) {
    this.store = store;
    this.index = index;
    this.screen = screen;
    this.columns = columns;
    this.past = past;
    this.checkpoints = checkpoints;
    this.restored = restored;
  }

  /**
   * Opens all files.
   *
   * @param failed called if the index fails in the background
   */
  public static LocalStore open(
      NodeFolder folder,
      NodeSettings settings,
      GroupIdentity identity,
      Consumer<Throwable> failed) {
    FileAccess files = FileAccess.standard();
    Checkpoints checkpoints = Checkpoints.open(folder.checkpoints());
    SealedBatchStore store =
        SealedBatchStore.open(
            folder.segments(),
            BatchLinks.settings(),
            BatchLinks.CHECK,
            Math.max(1, checkpoints.newestHeight()),
            files,
            new OldHistory(folder, settings.archive().folder()));
    store.records().keepRecent(settings.store().recentBytes());
    IdIndex index = openIndex(folder, settings, store, failed);
    SettledIds.insertFrom(index, store, index.coveredThrough() + 1);
    checkpoints.forceSegmentsWith(store::forceAll);
    LedgerPast past = new LedgerPast(store, index, settings.commit().slots());
    RecoveredLedger restored =
        checkpoints
            .restore(past.lookup())
            .orElseGet(
                () ->
                    new RecoveredLedger(
                        new Ledger(LedgerLimits.defaults(), past.lookup()),
                        SealState.genesis(identity.id(), identity.epoch()),
                        0,
                        false));
    if (restored.chain().head().height() > store.lastHeight()) {
      throw StorageError.SEGMENTS_BEHIND_CHECKPOINT.error(
          "the checkpoint has height "
              + restored.chain().head().height()
              + ", but the local batches end at "
              + store.lastHeight()
              + "; restore the segments folder, or run recover");
    }
    TransferColumns columns =
        TransferColumns.open(
            folder.columns(),
            store,
            settings.store().columnRecords(),
            new ColumnUpkeep(store, folder, settings.store().freeBytesMin()),
            files);
    IdScreen screen = new IdScreen(folder, store, index, files);
    return new LocalStore(store, index, screen, columns, past, checkpoints, restored);
  }

  private static IdIndex openIndex(
      NodeFolder folder,
      NodeSettings settings,
      SealedBatchStore store,
      Consumer<Throwable> failed) {
    return IdIndex.open(
        folder.index(),
        IndexSettings.standard().withTableEntriesMax(settings.store().indexEntriesMax()),
        store.recordCount(),
        number -> store.forceAll(),
        new IndexEvents() {
          @Override
          public void dropped(long coveredThrough, String reason) {
            LOG.warn("rebuilding the id index from record {} on: {}", coveredThrough + 1, reason);
          }

          @Override
          public void failed(TallystickException failure) {
            failed.accept(failure);
          }

          @Override
          public boolean hasRoom(long bytes) {
            return FreeSpace.usableBytes(folder.index()) - bytes >= settings.store().freeBytesMin();
          }
        },
        FileAccess.standard());
  }

  public SealedBatchStore store() {
    return store;
  }

  public IdIndex index() {
    return index;
  }

  public TransferColumns columns() {
    return columns;
  }

  public LedgerPast past() {
    return past;
  }

  public Checkpoints checkpoints() {
    return checkpoints;
  }

  /**
   * The ledger from which the log continues.
   *
   * @param firstLogIndex oldest entry of the log. If the log starts after the newest intact
   *     checkpoint, the stored batches in between are replayed
   */
  public RecoveredLedger restored(long firstLogIndex) {
    if (firstLogIndex > restored.logIndex() + 1) {
      replayStored(firstLogIndex - 1);
    }
    return restored;
  }

  /**
   * Updates the ledger to the end of the stored batches, verifying each one.
   *
   * @param logIndex log entry after which the ledger then continues
   */
  public void replayStored(long logIndex) {
    LOG.info(
        "replaying stored batches {} … {} instead of the log's entries up to {}",
        restored.chain().head().height() + 1,
        store.lastHeight(),
        logIndex);
    SealState end = SegmentReplay.run(store, restored.ledger(), restored.chain());
    boolean unitOpen =
        SegmentReplay.unitOpenAfter(store, restored.chain(), end, restored.unitOpen());
    restored = new RecoveredLedger(restored.ledger(), end, logIndex, unitOpen);
  }

  Optional<BatchHeader> newestBatch() {
    long height = store.lastHeight();
    return height == 0
        ? Optional.empty()
        : Optional.of(BatchHeader.decode(store.readHeader(height), 0));
  }

  /** Recognises log entries that have become stored batches. */
  public SettledElsewhere settledEntries() {
    return new SealedStamps(store);
  }

  /** Writes a checkpoint of this state immediately. For the start, when no requests are waiting. */
  public void checkpointNow(RecoveredLedger state) {
    checkpoints.write(state.ledger(), state.chain(), state.logIndex(), state.unitOpen());
  }

  /** The ledger from the newest checkpoint, regardless of the log. */
  public RecoveredLedger newest() {
    return restored;
  }

  @Override
  public void close() {
    try {
      screen.close();
      columns.close();
    } finally {
      index.close();
      store.forceAll();
      store.close();
    }
  }
}
