package io.tallystick.node.cluster;

import io.tallystick.node.directory.NodeCard;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;

/** Describes a replica to gateways: its role, term and URL. */
record ReplicaCard(ReplicaId replica, long history, Ordering ordering, ReplicaService service) {
  /** Null until the node serves HTTP. */
  NodeCard current() {
    String url = service.urlOf(replica.node());
    if (url.isEmpty()) {
      return null;
    }
    OrderingStatus status = ordering.status();
    NodeCard.Role role =
        status.role() == Role.LEADER
            ? NodeCard.Role.LEADER
            : ordering.membership().isVoter(replica)
                ? NodeCard.Role.FOLLOWER
                : NodeCard.Role.LEARNER;
    return new NodeCard(replica.node(), role, status.term(), history, url);
  }
}
