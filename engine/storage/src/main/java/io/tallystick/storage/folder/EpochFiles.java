package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.HistoryVerdict;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The files that keep a folder from running in an epoch that has ended. Each names the epoch that
 * it concerns, so none has to be removed when the folder enters a later one.
 */
public final class EpochFiles {
  /** Start of the name of an ended epoch's log, which is kept. */
  static final String RETIRED_LOG = "log.epoch-";

  private final FileAccess files = FileAccess.standard();
  private final NodeFolder folder;

  public EpochFiles(NodeFolder folder) {
    this.folder = folder;
  }

  private Path retiredLog(GroupIdentity identity) {
    return folder.root().resolve(RETIRED_LOG + identity.epoch());
  }

  /** Whether an earlier release has begun a rebuild from this survivor and not ended it. */
  public boolean isLogRetired(GroupIdentity identity) {
    return Files.exists(retiredLog(identity));
  }

  /** The log of this epoch, wherever such a rebuild has left it. */
  public Path logOf(GroupIdentity identity) {
    return isLogRetired(identity) ? retiredLog(identity) : folder.log();
  }

  private static byte[] markOf(GroupIdentity identity) {
    return (identity.id() + " " + identity.epoch()).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Keeps every node from starting on the folder in this epoch; durable on return. Requires proof
   * that the group has continued in a later one.
   */
  public void fence(GroupIdentity identity) {
    ChecksummedFile.write(files, folder.fence(), markOf(identity));
  }

  public boolean isFenced(GroupIdentity identity) {
    return ChecksummedFile.read(files, folder.fence())
        .filter(found -> Arrays.equals(found, markOf(identity)))
        .isPresent();
  }

  /**
   * @throws TallystickException DAMAGED, {@code history_newer_epoch}
   */
  public void requireNotFenced(GroupIdentity identity) {
    if (isFenced(identity)) {
      throw HistoryVerdict.laterEpoch(folder.root() + " is fenced in epoch " + identity.epoch());
    }
  }
}
