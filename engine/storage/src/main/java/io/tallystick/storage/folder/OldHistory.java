package io.tallystick.storage.folder;

import io.tallystick.persistence.archive.ArchivedEntries;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.ColdFiles;
import io.tallystick.persistence.segment.FamilyReader;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the segments that have left a data folder, from the archive that the folder names. The name
 * is looked up at the first such read, since a running node may delete its first file at any time.
 */
public final class OldHistory implements FamilyReader {
  private final NodeFolder folder;
  private final Optional<Path> configured;
  private FamilyReader archive;

  /**
   * @param configured the archive's folder by the settings, which overrides the recorded one
   */
  public OldHistory(NodeFolder folder, Optional<Path> configured) {
    this.folder = folder;
    this.configured = configured;
  }

  /** Opens a folder's batches without changing any file. */
  public SealedBatchStore openForReading() {
    return SealedBatchStore.openForReading(
        folder.segments(), BatchLinks.settings(), FileAccess.standard(), this);
  }

  @Override
  public void read(int family, long first, int count, byte[] into, int offset) {
    archive().read(family, first, count, into, offset);
  }

  private synchronized FamilyReader archive() {
    if (archive == null) {
      FileAccess files = FileAccess.standard();
      Path root = configured.or(() -> ColdFiles.archiveOf(folder.segments(), files)).orElseThrow();
      archive = new ArchivedEntries(new PackFolder(root, files), BatchLinks.settings());
    }
    return archive;
  }
}
