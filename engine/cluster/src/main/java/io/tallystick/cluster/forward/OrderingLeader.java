package io.tallystick.cluster.forward;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.Role;
import java.util.function.IntPredicate;

/** The leader known to this node's own replica. */
public final class OrderingLeader implements LeaderView {
  private final Ordering ordering;
  private final long history;
  private final IntPredicate reaches;

  /**
   * @param history as in the replica's transport
   * @param reaches see {@link #reaches}
   */
  public OrderingLeader(Ordering ordering, long history, IntPredicate reaches) {
    this.reaches = reaches;
    this.ordering = ordering;
    this.history = history;
  }

  @Override
  public boolean reaches(int node) {
    return reaches.test(node);
  }

  @Override
  public Leader leader() {
    OrderingStatus status = ordering.status();
    return status.leader() == null
        ? null
        : new Leader(status.leader().node(), status.term(), status.role() == Role.LEADER, history);
  }
}
