package io.tallystick.campaign.history;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.storage.folder.NodeFolder;
import java.nio.file.Path;

/** Reads the settled order from the segments of a data folder, even while the node runs. */
final class SegmentOrder {
  private final Path data;

  SegmentOrder(Path data) {
    this.data = data;
  }

  /** Passes on all records above a height. Returns the height of the last stored batch. */
  long read(long afterHeight, ReplayCheck records) {
    try (SealedBatchStore store =
        SealedBatchStore.openForReading(
            new NodeFolder(data).segments(), BatchLinks.settings(), FileAccess.standard())) {
      if (store.lastHeight() <= afterHeight) {
        return store.lastHeight();
      }
      try (BatchCursor cursor = store.cursor(afterHeight + 1)) {
        while (cursor.next()) {
          for (int i = 0; i < cursor.count(); i++) {
            records.record(
                cursor.records(),
                i * StoredRecord.BYTES,
                cursor.firstNumber() + i,
                cursor.height());
          }
        }
      }
      return store.lastHeight();
    }
  }
}
