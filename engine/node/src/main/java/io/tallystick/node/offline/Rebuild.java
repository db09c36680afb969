package io.tallystick.node.offline;

import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.ledger.Ledger;
import io.tallystick.node.RebuildReport;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.journal.DataFolders;
import io.tallystick.node.store.Checkpoints;
import io.tallystick.node.store.GroupIdentity;
import io.tallystick.node.store.NodeFolder;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.BatchLinks;
import io.tallystick.restore.StoreRestorer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Fills an empty data folder from a {@link HistorySource}: verifies and replays every batch and
 * writes it to the local files. Then starts a new epoch at the restored head, which marks that
 * later transfers are lost. A failure leaves nothing behind; after a crash, the next rebuild
 * removes the remains.
 */
final class Rebuild implements AutoCloseable {
  private final long startNs = System.nanoTime();
  private final NodeFolder folder;
  private final DataFolderLock lock;
  private final VerifyProgress progress;
  private final List<String> notes;

  private Rebuild(NodeFolder folder, VerifyProgress progress, List<String> notes) {
    this.folder = folder;
    this.lock = DataFolderLock.take(folder.root());
    this.progress = progress;
    this.notes = notes;
  }

  /**
   * Locks a folder that has no history.
   *
   * @param notes collects messages for the report
   */
  static Rebuild into(NodeFolder folder, VerifyProgress progress, List<String> notes) {
    Rebuild rebuild = new Rebuild(folder, progress, notes);
    try {
      DataFolders.removeInterruptedRebuild(folder, notes);
      DataFolders.requireNoData(folder);
      // The members of a group that has never been formed: this node starts as its only member.
      DataFolders.remove(folder.replica());
      // Left over from the previous history, if they were not moved away with it.
      DataFolders.removeColumns(folder);
      DataFolders.remove(folder.restored().root());
      return rebuild;
    } catch (RuntimeException | Error problem) {
      rebuild.close();
      throw problem;
    }
  }

  RebuildReport from(HistorySource source) {
    FileAccess files = FileAccess.standard();
    ChecksummedFile.write(
        files, folder.rebuildMark(), "unfinished".getBytes(StandardCharsets.UTF_8));
    BatchHead head;
    GroupIdentity identity;
    try {
      Ledger ledger = OfflineVerify.emptyLedger();
      SealState end = store(source, ledger);
      head = end.head();
      identity =
          new GroupIdentity(
              source.groupName(),
              source.groupId(),
              source.nextEpoch(),
              head.height(),
              head.hash().toBytes(),
              head.term());
      source.finish(identity, ledger, end);
    } catch (RuntimeException | Error problem) {
      DataFolders.removeData(folder);
      throw problem;
    }
    identity.write(files, folder.identity());
    DataFolders.remove(folder.rebuildMark());
    return new RebuildReport(
        head.height(),
        head.hash().toString(),
        head.recordCount(),
        identity.epoch(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
        notes);
  }

  private SealState store(HistorySource source, Ledger ledger) {
    try (SealedBatchStore store =
        SealedBatchStore.open(
            folder.segments(), BatchLinks.settings(), BatchLinks.CHECK, 1, FileAccess.standard())) {
      SealState end = source.replay(StoreRestorer.fromGenesis(store, ledger), progress);
      store.forceAll();
      SealState continued = new SealState(end.head().inEpoch(source.nextEpoch()), end.frontier());
      Checkpoints checkpoints = Checkpoints.open(folder.checkpoints());
      checkpoints.forceSegmentsWith(store::forceAll);
      checkpoints.write(ledger, continued, 0, false);
      return end;
    }
  }

  @Override
  public void close() {
    lock.close();
  }
}
