package io.tallystick.cluster.agreement;

import io.tallystick.protocol.hash.Hash;

/** The batches sealed by this replica. Reads files. */
public interface OwnBatches {
  /** Height of the newest sealed batch; 0 before the first. */
  long height();

  /** Hash of the header at a height; null if this replica does not have that batch. */
  Hash hashAt(long height);
}
