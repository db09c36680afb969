package io.tallystick.cluster.agreement;

import io.tallystick.ordering.raft.ReplicaId;

/**
 * Settings for comparing batches.
 *
 * @param group name of the ledger group, which is part of the actor's name
 * @param history identifies the group's random id and epoch; tables of other histories are dropped
 * @param self this node's replica
 * @param heartbeatMs interval at which batches are compared, and changes sent to other nodes, ms
 * @param noMajorityAfterMs how long a difference may remain undecided before this replica stops,
 *     ms; longer than an election and the usual lag of a replica
 */
public record AgreementSettings(
    String group, long history, ReplicaId self, long heartbeatMs, long noMajorityAfterMs) {
  /** Number of beats after which an unchanged table is sent again, since messages may be lost. */
  static final int REPEAT_BEATS = 10;

  String actorName() {
    return "agreement-" + group;
  }
}
