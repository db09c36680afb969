package io.tallystick.storage.archive;

import io.tallystick.batch.BatchFault;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.archive.PackWriter;
import io.tallystick.persistence.archive.RestoreFolders;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.storage.folder.NodeFolder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes the filling of a data folder resumable, and keeps it within {@code store.hot-bytes}; see
 * {@link RestoreFolders}. For a single thread.
 */
public final class RestoreSpace implements AutoCloseable {
  private static final PackWriter.Sizes SIZES = PackWriter.Sizes.STANDARD;

  private final RestoreFolders folders;
  private HistoryRow history;
  private long bytesSinceShrink;

  private RestoreSpace(RestoreFolders folders) {
    this.folders = folders;
  }

  /**
   * @param notes collects messages for the report
   */
  public static RestoreSpace of(NodeFolder data, NodeSettings settings, List<String> notes) {
    return new RestoreSpace(
        new RestoreFolders(
            data.root().resolve("download"),
            settings.archive().folder(),
            settings.store().hotBytes(),
            BatchLinks.settings(),
            SIZES,
            notes::add));
  }

  /** See {@link RestoreFolders#reading}. */
  public PackStore reading(PackStore source, boolean toItsEnd) {
    return folders.reading(source, toItsEnd);
  }

  /** A replay that deletes old files while {@code restorer} fills the store. */
  public RecordReplay limiting(
      RecordReplay restorer,
      SealedBatchStore store,
      String groupName,
      UUID groupId,
      long newEpoch) {
    history = new HistoryRow(groupName, newEpoch, groupId, 0, new byte[Hash.BYTES]);
    return batch -> {
      Optional<BatchFault> fault = restorer.replay(batch);
      bytesSinceShrink += batch.length();
      if (fault.isEmpty() && bytesSinceShrink >= SIZES.packBytes()) {
        bytesSinceShrink = 0;
        folders.shrink(store, history);
      }
      return fault;
    };
  }

  /** After the last batch of {@link #limiting}. */
  public void finish(SealedBatchStore store) {
    folders.shrink(store, history);
    folders.finish(store);
  }

  @Override
  public void close() {
    folders.close();
  }
}
