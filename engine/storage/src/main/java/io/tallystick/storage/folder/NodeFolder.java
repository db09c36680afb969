package io.tallystick.storage.folder;

import io.tallystick.base.PrivateFolder;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Layout of a node's data folder. */
public record NodeFolder(Path root) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFolder.class);

  /** The entries that hold the ledger's data or its settings. */
  private static final Pattern PRIVATE_PARTS =
      Pattern.compile(
          "log|log\\.(healing|damaged-.+|epoch-.+)|segments|index|checkpoints|columns|cassandra"
              + "|policies|public-log|restored|discarded|mirror|download|(set-aside|epoch)-[0-9]+");

  /** Removes the permissions of other users; only for a process that writes this folder. */
  public void closeToOthers() {
    new PrivateFolder(root, LOG::warn).closeOwn(PRIVATE_PARTS.asMatchPredicate());
  }

  /** Whether a copy in that folder would be lost with this one; false if either is missing. */
  public boolean sharesFileSystem(Path copy) {
    try {
      Path history = Files.exists(segments()) ? segments() : root;
      FileStore own = Files.getFileStore(history);
      FileStore other = Files.getFileStore(copy);
      // A bind mount or a subvolume of Btrfs is another store on the same device.
      return own.equals(other)
          || (own.name().startsWith("/dev/") && own.name().equals(other.name()));
    } catch (IOException missing) {
      return false;
    }
  }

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

  /** Marks a child Cassandra that the node has left for an external one. */
  public Path supersededChild() {
    return cassandra().resolve("superseded");
  }

  /** Whether the folder has a child Cassandra with the node's current journal and policies. */
  public boolean hasCurrentChild() {
    return Files.isDirectory(cassandra()) && !Files.exists(supersededChild());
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
