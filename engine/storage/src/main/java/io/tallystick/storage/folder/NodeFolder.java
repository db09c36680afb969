package io.tallystick.storage.folder;

import java.nio.file.Files;
import java.nio.file.Path;

/** Layout of a node's data folder. */
public record NodeFolder(Path root) {
  /** The group that the folder belongs to. */
  public Path identity() {
    return root.resolve("group");
  }

  /**
   * Left by an interrupted rebuild of an earlier release; without meaning once {@link #identity}
   * exists.
   */
  public Path rebuildMark() {
    return root.resolve("rebuild-under-way");
  }

  /** Exists while a recovery changes the folder. */
  public Path recoveryMark() {
    return root.resolve("recovery-under-way");
  }

  /** Written before anything else into the folder of {@code recover --drill}; never removed. */
  public Path drillMark() {
    return root.resolve("drill");
  }

  public boolean isDrill() {
    return Files.exists(drillMark());
  }

  /** The position and policies of {@code archive mirror}; exists until the folder is promoted. */
  public Path mirror() {
    return root.resolve("mirror");
  }

  public boolean isMirror() {
    return Files.exists(mirror());
  }

  /** See {@link EpochFiles#fence}. */
  public Path fence() {
    return root.resolve("superseded");
  }

  /** The replica of a cluster stored in this folder. */
  public Path replica() {
    return root.resolve("replica");
  }

  /** The formats that the other nodes of the group can read. */
  public Path formats() {
    return root.resolve("formats");
  }

  /** Removed replicas that the group could not store. */
  public Path departures() {
    return root.resolve("departures");
  }

  /** The ordered log. */
  public Path log() {
    return root.resolve("log");
  }

  /** Sealed batches, and data derived from them by record number. */
  public Path segments() {
    return root.resolve("segments");
  }

  public Path index() {
    return root.resolve("index");
  }

  /** Checkpoints of the ledger. */
  public Path checkpoints() {
    return root.resolve("checkpoints");
  }

  /** Sorted columns for queries. */
  public Path columns() {
    return root.resolve("columns");
  }

  /** The last recorded position of the journal. */
  public Path journalPosition() {
    return root.resolve("journal-position");
  }

  /** The child Cassandra's data, configuration and logs. */
  public Path cassandra() {
    return root.resolve("cassandra");
  }

  /** Keys and checkpoints of the public log. */
  public Path publicLog() {
    return root.resolve("public-log");
  }

  /** A restore's files for the first start; see {@code RestoredFolder}. */
  public NodeFolder restored() {
    return new NodeFolder(root.resolve("restored"));
  }

  /** The pay-outs that recoveries have discarded; see {@link DiscardedPayOuts}. */
  public Path discarded() {
    return root.resolve("discarded");
  }

  /** Policies of guarded accounts, if they are stored in files. */
  public Path policies() {
    return root.resolve("policies");
  }
}
