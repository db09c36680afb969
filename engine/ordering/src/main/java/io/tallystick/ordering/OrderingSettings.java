package io.tallystick.ordering;

import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.log.LogOwner;
import io.tallystick.ordering.log.LogSettings;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftSettings;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.List;

/**
 * All settings of a replica. Their limits are checked against each other when it starts.
 *
 * @param owner group name and own replica
 * @param initialMembers members of a new group; an existing log contains its members
 * @param raft timing and limits of the core
 * @param log sizes on disk and in memory
 * @param inFlightBytesMax size of payloads proposed here and not yet committed; beyond it proposals
 *     are refused ({@code ordering_busy}), but one entry is always accepted
 * @param closeTimeoutMs how long closing waits for the last fsync, ms
 * @param barrierTimeoutMs how long a read barrier waits for a leader's confirmation, ms
 */
public record OrderingSettings(
    LogOwner owner,
    Membership initialMembers,
    RaftSettings raft,
    LogSettings log,
    long inFlightBytesMax,
    int closeTimeoutMs,
    int barrierTimeoutMs) {
  /** Path of the dispatcher that runs an actor on its sender's thread. */
  public static final String DISPATCHER = "tallystick.ordering.receivers-dispatcher";

  /** A single-member group with default limits. */
  public static OrderingSettings single(String group) {
    ReplicaId self = new ReplicaId(1, 1);
    return forReplica(group, self, Membership.ofVoters(List.of(self)));
  }

  /**
   * A replica of a group with default limits.
   *
   * @param initialMembers the same on all initial replicas; on one that joins later the members
   *     that it was told, in which it is a learner or missing
   */
  public static OrderingSettings forReplica(
      String group, ReplicaId self, Membership initialMembers) {
    return new OrderingSettings(
        new LogOwner(group, self),
        initialMembers,
        RaftSettings.defaults(),
        LogSettings.defaults(),
        64L << 20,
        10_000,
        5_000);
  }

  public OrderingSettings withLog(LogSettings newLog) {
    return new OrderingSettings(
        owner, initialMembers, raft, newLog, inFlightBytesMax, closeTimeoutMs, barrierTimeoutMs);
  }

  public OrderingSettings withRaft(RaftSettings newRaft) {
    return new OrderingSettings(
        owner, initialMembers, newRaft, log, inFlightBytesMax, closeTimeoutMs, barrierTimeoutMs);
  }

  public OrderingSettings withInFlightBytesMax(long bytes) {
    return new OrderingSettings(
        owner, initialMembers, raft, log, bytes, closeTimeoutMs, barrierTimeoutMs);
  }

  public OrderingSettings withBarrierTimeoutMs(int timeoutMs) {
    return new OrderingSettings(
        owner, initialMembers, raft, log, inFlightBytesMax, closeTimeoutMs, timeoutMs);
  }

  /** Maximum payload of an entry, in bytes. */
  public int entryBytesMax() {
    return raft.entryBytesMax();
  }

  /**
   * @throws io.tallystick.base.TallystickException INVALID, with all violated rules including those
   *     of the transport
   */
  void check(RaftTransport transport) {
    List<String> problems = new ArrayList<>(raft.problems());
    problems.addAll(transport.problems(raft));
    problems.addAll(log.problems());
    if (raft.entryBytesMax() != log.entryBytesMax()) {
      problems.add("raft.entryBytesMax and log.entryBytesMax must be equal");
    }
    if (inFlightBytesMax < raft.entryBytesMax()) {
      problems.add("inFlightBytesMax must be at least raft.entryBytesMax");
    }
    if (closeTimeoutMs < 1) {
      problems.add("closeTimeoutMs must be 1 or more");
    }
    if (barrierTimeoutMs < raft.electionTimeoutMaxMs()) {
      problems.add("barrierTimeoutMs must be at least raft.electionTimeoutMaxMs");
    }
    if (!problems.isEmpty()) {
      throw OrderingError.SETTINGS_INVALID.error(String.join("; ", problems));
    }
  }
}
