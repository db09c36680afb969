package io.tallystick.node.cluster;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.storage.folder.GroupIdentity;
import java.util.Objects;

/**
 * The starting point of every replica in a group.
 *
 * @param identity identifies the history
 * @param members the initial members, as of log index 1
 */
public record Founding(GroupIdentity identity, Membership members) {
  public Founding {
    Objects.requireNonNull(identity, "identity");
    Objects.requireNonNull(members, "members");
  }
}
