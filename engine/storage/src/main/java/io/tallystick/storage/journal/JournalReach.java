package io.tallystick.storage.journal;

import io.tallystick.persistence.journal.JournalStatus;

/**
 * The journalled height known to this node, whichever node wrote it. A node that becomes leader
 * while Cassandra is unavailable computes its backlog from it. Reports by other nodes and files may
 * be outdated, so the highest one counts until this node's own writer has read the journal.
 */
public final class JournalReach {
  private long height = JournalStatus.UNKNOWN;
  private boolean read;

  /** Takes a height reported by a file or another node, or {@link JournalStatus#UNKNOWN}. */
  public synchronized void heard(long known) {
    if (!read) {
      height = Math.max(height, known);
    }
  }

  /** Takes the exact height read or written by this node's writer. */
  synchronized void written(long exactly) {
    read = true;
    height = exactly;
  }

  /** This node's writer has ended; other nodes may continue. */
  synchronized void left() {
    read = false;
  }

  public synchronized long height() {
    return height;
  }
}
