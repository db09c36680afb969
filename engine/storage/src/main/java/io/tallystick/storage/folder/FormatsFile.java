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
      NodeNumbers.read(file).forEach(line -> format.recall(line.node(), (int) line.value()));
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

  /** Notes the format of the newest stored batch. */
  public void recallLast(SealedBatchStore store) {
    if (store.lastHeight() > 0) {
      format.stored(BatchHeader.decode(store.readHeader(store.lastHeight()), 0).formatVersion());
    }
  }
}
