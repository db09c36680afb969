package io.tallystick.cluster.agreement;

import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.protocol.hash.Hash;

/**
 * Another replica has a different batch.
 *
 * @param height the lowest one known; the histories may have diverged earlier
 */
public record Difference(ReplicaId replica, long height, Hash theirs, Hash mine) {
  @Override
  public String toString() {
    return "at height "
        + height
        + " replica "
        + replica
        + " has the hash "
        + theirs
        + " and this one "
        + mine;
  }
}
