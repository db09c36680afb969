package io.tallystick.cluster.agreement;

import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.hash.Hash;

/** This replica's batches in the local store. */
public final class StoredBatches implements OwnBatches {
  private final SealedBatchStore store;

  public StoredBatches(SealedBatchStore store) {
    this.store = store;
  }

  @Override
  public long height() {
    return store.lastHeight();
  }

  @Override
  public Hash hashAt(long height) {
    return height < 1 || height > store.lastHeight() ? null : Hash.of(store.readHash(height), 0);
  }
}
