package io.tallystick.program.lease;

import io.tallystick.base.TallystickException;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.program.error.ProgramError;

/**
 * Keeps a standby with the wrong folder from taking over. A server that has had to wait for another
 * is its standby, and needs its files. One that starts when the lease is free may have a new
 * folder, and so may one that the holder must yield to. Not thread-safe.
 */
final class FolderRule {
  private final Server self;
  private boolean isStandby;

  /** Whether a holder of the lease, this server or another, has worked in this server's folder. */
  private boolean hasSeenOwnFolder;

  FolderRule(Server self) {
    this.self = self;
  }

  /** This server has found the lease taken. */
  void waited() {
    isStandby = true;
  }

  /** This server has begun a term. */
  void held() {
    hasSeenOwnFolder = true;
  }

  /**
   * Precedes each attempt to take over.
   *
   * @param holder the note of the latest numbered transfer
   * @param priority that of this server
   * @throws TallystickException {@code folder_differs}
   */
  void check(LeaseNote holder, int priority) {
    hasSeenOwnFolder |= holder.server().folder() == self.folder();
    if (isStandby && !hasSeenOwnFolder && priority <= holder.priority()) {
      throw ProgramError.FOLDER_DIFFERS.error(
          "this server cannot take over, because "
              + holder.server()
              + " works in another folder: mount the shared one at --folder, and restart");
    }
  }
}
