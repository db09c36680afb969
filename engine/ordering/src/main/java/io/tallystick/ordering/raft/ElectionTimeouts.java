package io.tallystick.ordering.raft;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The election timeouts, lengthened while peers are late. An election on slow machines adds work
 * and makes the next one likelier.
 *
 * <p>Only a message that arrives shows lateness: a granted vote, or a heartbeat or its response
 * that follows its predecessor without a loss. Silence lengthens nothing, so a healthy group
 * replaces a lost leader within the configured time.
 */
final class ElectionTimeouts {

  /** No timeout is lengthened beyond this. A longer delay is an outage, and does not count. */
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(4);

  private static final int FACTOR_MAX = 4;

  /** A delay counts for one to two such periods. */
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Round(long term, long number, long atNanos) {}

  private final long heartbeatNanos;
  private final long minNanos;
  private final long maxNanos;
  private final long longestNanos;

  /** The newest round heard from each node. */
  private final Map<Integer, Round> rounds = new HashMap<>();

  /**
   * When this replica entered its recent terms, since a vote can arrive after the next election has
   * begun.
   */
  private final Map<Long, Long> enteredNanos = new HashMap<>();

  private long periodBeganNanos;
  private long delayNanos;
  private long delayBeforeNanos;

  ElectionTimeouts(RaftSettings settings) {
    heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(settings.heartbeatMs());
    minNanos = TimeUnit.MILLISECONDS.toNanos(settings.electionTimeoutMinMs());
    maxNanos = TimeUnit.MILLISECONDS.toNanos(settings.electionTimeoutMaxMs());
    longestNanos = Math.max(maxNanos, Math.min(FACTOR_MAX * maxNanos, LONGEST_NANOS));
  }

  void termEntered(long term, long nowNanos) {
    enteredNanos.values().removeIf(atNanos -> nowNanos - atNanos > longestNanos);
    enteredNanos.put(term, nowNanos);
  }

  /** Call it for every message, also one of an earlier term. */
  void received(RaftMessage message, long nowNanos) {
    if (message instanceof RaftMessage.Heartbeat heartbeat) {
      heard(message.from(), new Round(message.term(), heartbeat.round(), nowNanos));
    } else if (message instanceof RaftMessage.HeartbeatReply reply) {
      heard(message.from(), new Round(message.term(), reply.round(), nowNanos));
    } else if (message instanceof RaftMessage.VoteReply reply && reply.granted()) {
      delayed(sinceEntering(reply.term(), nowNanos));
    }
  }

  private void heard(ReplicaId peer, Round round) {
    Round last = rounds.put(peer.node(), round);
    if (round.number == 1) {
      delayed(sinceEntering(round.term, round.atNanos) - heartbeatNanos);
    } else if (last != null && last.term == round.term && last.number + 1 == round.number) {
      delayed(round.atNanos - last.atNanos - heartbeatNanos);
    }
  }

  private long sinceEntering(long term, long nowNanos) {
    return nowNanos - enteredNanos.getOrDefault(term, nowNanos);
  }

  private void delayed(long nanos) {
    if (nanos <= longestNanos) {
      delayNanos = Math.max(delayNanos, nanos);
    }
  }

  void tick(long nowNanos) {
    if (Math.abs(nowNanos - periodBeganNanos) >= PERIOD_NANOS) {
      periodBeganNanos = nowNanos;
      delayBeforeNanos = delayNanos;
      delayNanos = 0;
    }
  }

  /** Twice the longest recent delay, within the limits. */
  long minNanos() {
    return Math.round(minNanos * factor());
  }

  long maxNanos() {
    return Math.round(maxNanos * factor());
  }

  private double factor() {
    double wanted = 2.0 * Math.max(delayNanos, delayBeforeNanos) / minNanos;
    return Math.max(1, Math.min(wanted, (double) longestNanos / maxNanos));
  }
}
