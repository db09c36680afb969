package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the formats reported by other nodes, so that a node which starts while another is down
 * does not fall back to an older format. One line per node: its number, a space, the format.
 */
public final class FormatsFile {
  /**
   * Number of stored batches searched for the newest format; most groups have it in the last one.
   */
  private static final int BATCHES_SEARCHED_MAX = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(FormatsFile.class);

  private final Path file;
  private final GroupFormat format;
  private Map<Integer, Integer> kept;

  /** Reads the file. A damaged one is ignored, since the nodes report again within a second. */
  public FormatsFile(NodeFolder folder, GroupFormat format) {
    this.file = folder.formats();
    this.format = format;
    load();
    this.kept = format.reports();
  }

  private void load() {
    try {
      NodeNumbers.read(file)
          .forEach(line -> format.recall(line.node(), (int) line.value(), System.nanoTime()));
    } catch (TallystickException damaged) {
      LOG.warn(
          "the formats of other nodes are unknown until they report: {}", damaged.getMessage());
    }
  }

  /** The group's format, which receives the reports. */
  public GroupFormat format() {
    return format;
  }

  /** Writes changes since the last call. */
  public void keep() {
    Map<Integer, Integer> now = format.reports();
    if (now.equals(kept)) {
      return;
    }
    NodeNumbers.write(
        file,
        now.entrySet().stream().map(one -> new NodeNumbers.Line(one.getKey(), one.getValue())));
    kept = now;
  }

  /** Searches the last stored batches for a format newer than the first one. */
  public void search(SealedBatchStore store) {
    long last = store.lastHeight();
    for (long height = last; height > Math.max(0, last - BATCHES_SEARCHED_MAX); height--) {
      BatchHeader header = BatchHeader.decode(store.readHeader(height), 0);
      if (header.isAnnotated()) {
        format.stored(header.formatVersion());
        return;
      }
    }
  }
}
