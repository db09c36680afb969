package io.tallystick.cluster.agreement;

import io.tallystick.ordering.raft.ReplicaId;
import java.util.List;

/** Messages to the agreement actor, from this node and from others. */
sealed interface AgreementCommand {
  /**
   * The reports of all replicas known to the sender, including its own.
   *
   * @param history the history of the group
   * @param sender the replica that sent them
   * @param reports the newest report of each replica
   * @param past the sender's own hashes at the ends of shorter histories
   */
  record Table(long history, ReplicaId sender, List<Report> reports, List<Report> past)
      implements AgreementCommand {}

  /** Signals from this node. */
  enum Signal implements AgreementCommand {
    /** Compare, decide, and send reports. */
    BEAT,
    STOP
  }
}
