package io.tallystick.storage.journal;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.EpochFiles;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** Determines which history a data folder contains. */
public final class DataFolders {
  private DataFolders() {}

  /**
   * The folder's history; empty if there is none. Does not check whether Cassandra still has the
   * same one.
   *
   * @param groupName required name
   */
  public static Optional<GroupIdentity> known(NodeFolder folder, String groupName) {
    requireNoRecovery(folder);
    Optional<GroupIdentity> known = GroupIdentity.read(FileAccess.standard(), folder.identity());
    if (known.isPresent()) {
      requireCurrent(known.get(), groupName, folder);
      if (new EpochFiles(folder).isLogRetired(known.get())) {
        throw StorageError.REBUILD_INTERRUPTED.error(
            "rebuild --from-survivor was interrupted in "
                + folder.root()
                + ". Run it again, or recover");
      }
    } else if (Files.exists(folder.rebuildMark())) {
      throw StorageError.REBUILD_INTERRUPTED.error(
          "A rebuild into " + folder.root() + " was interrupted. Run it again, or recover");
    } else if (holdsData(folder)) {
      throw StorageError.GROUP_FILE_MISSING.error(
          "The file "
              + folder.identity()
              + " is missing although there is settled data; run recover");
    }
    return known;
  }

  /** Refuses a folder in which a recovery was interrupted. */
  private static void requireNoRecovery(NodeFolder folder) {
    if (Files.exists(folder.recoveryMark())) {
      throw StorageError.REBUILD_INTERRUPTED.error(
          "A recovery of "
              + folder.root()
              + " was interrupted. Run the same command again, or recover");
    }
  }

  /** A node on a mirror would settle a second history beside the mirrored one. */
  public static void requireNoMirror(NodeFolder folder) {
    if (folder.isMirror()) {
      throw StorageError.MIRROR_FOLDER.error(
          folder.root()
              + " is a mirror of another site's ledger. Only if that site is lost, promote it"
              + " with recover: see docs/operate/disaster-recovery.md");
    }
  }

  /** Refuses the folder of a drill as the source or target of a recovery. */
  public static void requireNoDrill(NodeFolder folder) {
    if (folder.isDrill()) {
      throw StorageError.DRILL_FOLDER.error(
          folder.root()
              + " is the folder of a drill. It may contain test payments, so no recovery uses it."
              + " Name another folder");
    }
  }

  /**
   * Starts a new history; refused if Cassandra already has one for this group name.
   *
   * @param cassandra null without Cassandra
   */
  public static GroupIdentity create(NodeFolder folder, String groupName, NodeCassandra cassandra) {
    GroupIdentity created = GroupIdentity.create(groupName, UUID.randomUUID());
    if (cassandra == null) {
      created.write(FileAccess.standard(), folder.identity());
      return created;
    }
    cassandra.requireFitForNewHistory(groupName);
    // Write to the folder first: a node with a history but no row in Cassandra inserts the row
    // later, whereas a row without a node would block the name.
    created.write(FileAccess.standard(), folder.identity());
    try {
      cassandra.claim(JournalFollower.historyOf(created));
    } catch (TallystickException overtaken) {
      if (overtaken.kind() == ErrorKind.DAMAGED) {
        remove(folder.identity());
      }
      throw overtaken;
    }
    return created;
  }

  private static void requireCurrent(GroupIdentity identity, String groupName, NodeFolder folder) {
    new EpochFiles(folder).requireNotFenced(identity);
    if (!identity.name().equals(groupName)) {
      throw StorageError.GROUP_NAME_DIFFERS.error(
          "The data folder "
              + folder.root()
              + " belongs to the group "
              + identity.name()
              + ", but tallystick.group.name is "
              + groupName);
    }
  }

  private static boolean holdsData(NodeFolder folder) {
    return Files.exists(folder.segments())
        || Files.exists(folder.log())
        || new LogFolders(folder).isUnfinished();
  }

  /**
   * Refuses a folder with settled batches, a log, or files derived from them. The remains of an
   * interrupted rebuild do not count: its source has all of them.
   */
  public static void requireNoData(NodeFolder folder) {
    boolean hasFiles =
        holdsData(folder) || Files.exists(folder.index()) || Files.exists(folder.checkpoints());
    if (Files.exists(folder.identity()) || (hasFiles && !Files.exists(folder.rebuildMark()))) {
      throw StorageError.DATA_FOLDER_NOT_EMPTY.error(
          "The folder "
              + folder.root()
              + " contains a local store, but this command requires a new or empty folder. Run recover, which reads the store too");
    }
  }

  public static void remove(Path path) {
    try {
      FileTree.remove(path);
    } catch (IOException problem) {
      throw StorageError.CLEAN_FAILED.error("cannot remove " + path + ": " + problem, problem);
    }
  }
}
