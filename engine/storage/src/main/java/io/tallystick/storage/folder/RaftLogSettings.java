package io.tallystick.storage.folder;

import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.log.LogSettings;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftSettings;
import io.tallystick.ordering.raft.ReplicaId;

/** Derives the settings with which a folder's Raft log is opened from the node's settings. */
public final class RaftLogSettings {
  /** The replica of a single node. */
  public static final ReplicaId ONLY_REPLICA = new ReplicaId(1, 1);

  private RaftLogSettings() {}

  public static OrderingSettings replica(
      NodeSettings settings, ReplicaId self, Membership founding) {
    return with(settings, OrderingSettings.forReplica(settings.group().name(), self, founding));
  }

  public static OrderingSettings single(NodeSettings settings) {
    return with(settings, OrderingSettings.single(settings.group().name()));
  }

  private static OrderingSettings with(NodeSettings settings, OrderingSettings ordering) {
    NodeSettings.Log log = settings.log();
    NodeSettings.Cluster cluster = settings.cluster();
    LogSettings logDefaults = LogSettings.defaults();
    RaftSettings raft = RaftSettings.defaults();
    return ordering
        .withLog(
            new LogSettings(
                (int) log.segmentBytes(),
                logDefaults.entryBytesMax(),
                logDefaults.groupBytesMax(),
                log.cacheBytes()))
        .withRaft(
            new RaftSettings(
                (int) log.heartbeatMs(),
                (int) log.electionTimeoutMinMs(),
                (int) log.electionTimeoutMaxMs(),
                raft.entryBytesMax(),
                cluster.appendBytesMax(),
                cluster.followerWindowBytes(),
                cluster.followerWindowAppends(),
                raft.waitingReadsMax(),
                cluster.promotionLagMax()))
        .withBarrierTimeoutMs(cluster.readBarrierTimeoutMs())
        .withInFlightBytesMax(
            // Every batch that can be proposed must fit.
            Math.max(ordering.inFlightBytesMax(), settings.ingress().proposedBytesMax()));
  }
}
