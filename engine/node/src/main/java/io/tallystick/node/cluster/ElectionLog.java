package io.tallystick.node.cluster;

import io.tallystick.ordering.LeadershipListener;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Logs each lost leader and each election, as this replica sees them. For the ordering thread. */
final class ElectionLog implements LeadershipListener {
  private final int self;
  private final LongSupplier nanoTime;
  private final Consumer<String> warn;
  private final Consumer<String> info;

  /** Null while unknown. */
  private ReplicaId leader;

  private long term;
  private long leaderlessSinceNanos;

  ElectionLog(int self, LongSupplier nanoTime, Consumer<String> warn, Consumer<String> info) {
    this.self = self;
    this.nanoTime = nanoTime;
    this.warn = warn;
    this.info = info;
    this.leaderlessSinceNanos = nanoTime.getAsLong();
  }

  @Override
  public void onLeader(long newTerm, long lastIndexBeforeTerm) {}

  @Override
  public void onFollower(long newTerm) {}

  @Override
  public void onLeaderKnown(long newTerm, ReplicaId newLeader) {
    long now = nanoTime.getAsLong();
    if (newLeader != null) {
      if (leader == null) {
        long ms = TimeUnit.NANOSECONDS.toMillis(now - leaderlessSinceNanos);
        info.accept(leads(newLeader, newTerm) + ", after " + ms + " ms without a known leader");
      } else if (newTerm != term) {
        info.accept(leads(newLeader, newTerm));
      }
    } else if (leader != null) {
      leaderlessSinceNanos = now;
      if (newTerm == term) {
        warn.accept(
            leader.node() == self
                ? "this node stepped down as the leader of term " + term
                : "lost contact with node " + leader.node() + ", the leader of term " + term);
      }
    }
    // The first call reports the stored term, not an election.
    if (newLeader == null && term != 0 && newTerm != term) {
      info.accept("election for term " + newTerm);
    }
    leader = newLeader;
    term = newTerm;
  }

  private String leads(ReplicaId replica, long inTerm) {
    return (replica.node() == self ? "this node" : "node " + replica.node())
        + " leads term "
        + inTerm;
  }
}
