package io.tallystick.batch.merkle;

import io.tallystick.base.CommonError;

/** Stores nothing: for logs of which only the root is needed. */
public final class NoSubtreeStore implements SubtreeStore {
  private long count;

  /**
   * @param count number of hashes that count as already appended
   */
  public NoSubtreeStore(long count) {
    this.count = count;
  }

  @Override
  public void append(byte[] hash, int offset) {
    count++;
  }

  @Override
  public void read(long position, byte[] into, int offset) {
    throw CommonError.INVARIANT_BROKEN.error("subtree roots are not kept here");
  }

  @Override
  public long count() {
    return count;
  }
}
