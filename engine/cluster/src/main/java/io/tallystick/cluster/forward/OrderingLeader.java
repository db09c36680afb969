package io.tallystick.cluster.forward;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.Role;

/** The leader known to this node's own replica. */
public final class OrderingLeader implements LeaderView {
  private final Ordering ordering;
  private final long history;

  /**
   * @param history as in the replica's transport
   */
  public OrderingLeader(Ordering ordering, long history) {
    this.ordering = ordering;
    this.history = history;
  }

  @Override
  public Leader leader() {
    OrderingStatus status = ordering.status();
    return status.leader() == null
        ? null
        : new Leader(status.leader().node(), status.term(), status.role() == Role.LEADER, history);
  }
}
