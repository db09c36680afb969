package io.tallystick.storage.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.archive.KnownArchive;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackRepair;
import io.tallystick.persistence.archive.PackWriter;

/** Decides whether the next pack may be written. For the thread that writes packs. */
final class ArchiveGate {
  private final PackFolder folder;
  private final KnownArchive known;
  private final ArchiveOwner owner;
  private final PackRepair repair;
  private final PackWriter writer;

  ArchiveGate(
      PackFolder folder,
      KnownArchive known,
      ArchiveOwner owner,
      PackRepair repair,
      PackWriter writer) {
    this.folder = folder;
    this.known = known;
    this.owner = owner;
    this.repair = repair;
    this.writer = writer;
  }

  ArchiveOwner owner() {
    return owner;
  }

  PackWriter writer() {
    return writer;
  }

  /**
   * Checks that the folder is this node's archive, locked and complete at its end.
   *
   * @return false while the folder is being refilled, or is ahead of the store
   * @throws TallystickException {@code archive_unavailable}, {@code archive_differs}, {@code
   *     archive_in_use}, {@code pack_damaged}
   */
  boolean open() {
    if (NewArchive.isAllowed(folder.root())) {
      if (known.exists() && !folder.hasPacks()) {
        repair.beginAgain();
      }
      NewArchive.use(folder.root());
    }
    known.requirePresent();
    owner.lock();
    if (!repair.repairNewest() || !writer.resume()) {
      return false;
    }
    remember();
    return true;
  }

  /** Records the newest pack in the data folder. */
  void remember() {
    writer.newest().ifPresent(known::remember);
  }
}
