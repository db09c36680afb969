package io.tallystick.node.cluster;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether this node is fit to lead: its disk has free space, and its clock agrees with the
 * other members'. An unfit leader hands over to a fit node.
 */
final class LeaderFitness {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderFitness.class);

  /** Timestamps do not depend on the leader's clock, but the journal's writes carry its time. */
  private static final long OFFSET_MS_MAX = 500;

  private final Ordering ordering;
  private final ReplicaService service;
  private final BooleanSupplier room;
  private final LeadershipHandover leadAway = new LeadershipHandover();
  private boolean hasRoom = true;
  private boolean hasRightClock = true;

  /**
   * @param room whether this node has enough free disk space to lead
   */
  LeaderFitness(Ordering ordering, ReplicaService service, BooleanSupplier room) {
    this.ordering = ordering;
    this.service = service;
    this.room = room;
  }

  /** Checks disk and clock; returns whether this node is fit to lead. */
  boolean look() {
    hasRoom = room.getAsBoolean();
    long offsetMs = TimeUnit.NANOSECONDS.toMillis(service.clock().offsetNanos());
    boolean wasRight = hasRightClock;
    hasRightClock = Math.abs(offsetMs) <= OFFSET_MS_MAX;
    if (wasRight && !hasRightClock) {
      LOG.warn(
          "this node's clock is {} ms {} the other nodes'; correct it",
          Math.abs(offsetMs),
          offsetMs < 0 ? "behind" : "ahead of");
    } else if (hasRightClock && !wasRight) {
      LOG.info("this node's clock no longer differs from an agreeing majority");
    }
    return hasRoom && hasRightClock;
  }

  /** Hands over leadership if this node leads and was unfit at the last check. */
  void leadAwayIfUnfit(OrderingStatus status) {
    if (hasRoom && hasRightClock) {
      leadAway.fit();
    } else if (status.role() == Role.LEADER) {
      leadAway
          .next(status.followers(), service.present(), System.nanoTime())
          .ifPresent(this::handOver);
    }
  }

  private void handOver(ReplicaId target) {
    LOG.warn(
        "this node leads, but {}: handing over to {}",
        hasRoom ? "its clock is wrong" : "its disk is nearly full",
        target);
    ordering
        .transferLeadership(target)
        .whenComplete(
            (done, problem) -> {
              if (problem != null) {
                LOG.warn("{} did not take over: {}", target, problem.toString());
              }
            });
  }
}
