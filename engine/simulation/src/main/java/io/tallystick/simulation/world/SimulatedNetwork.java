package io.tallystick.simulation.world;

import io.tallystick.ordering.raft.RaftMessage;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A network between nodes that loses, duplicates, delays and thereby reorders messages. */
public final class SimulatedNetwork {
  private static final long DELAY_MIN_NANOS = 50_000;
  private static final long DELAY_MAX_NANOS = 3_000_000;

  private final Schedule schedule;
  private final RandomGenerator random;
  private final boolean[][] cut;

  /** Until then, the direct link in that direction loses everything. */
  private final long[][] linkSilentUntil;

  private double lossShare;
  private double repeatShare;
  private long delayMaxNanos = DELAY_MAX_NANOS;
  private List<Consumer<RaftMessage>> receivers = List.of();
  private long sent;

  public SimulatedNetwork(Schedule schedule, RandomGenerator random, int nodes) {
    this.schedule = schedule;
    this.random = random;
    this.cut = new boolean[nodes][nodes];
    this.linkSilentUntil = new long[nodes][nodes];
  }

  /** Sets the receivers, in order of the nodes. */
  public void connect(List<Consumer<RaftMessage>> newReceivers) {
    receivers = newReceivers;
  }

  /** Number of messages sent so far. */
  public long sent() {
    return sent;
  }

  /** Sends a message, without reporting whether it arrives. */
  public void send(RaftMessage message) {
    int to = message.to().node() - 1;
    int from = message.from().node() - 1;
    if (!takesDirectLink(message) || schedule.now() >= linkSilentUntil[from][to]) {
      carry(from, to, () -> receivers.get(to).accept(message));
    }
  }

  private static boolean takesDirectLink(RaftMessage message) {
    return message instanceof RaftMessage.AppendRequest
        || message instanceof RaftMessage.AppendAccepted
        || message instanceof RaftMessage.AppendRejected;
  }

  /**
   * Some directions of a node's links lose entries and acknowledgements, while votes and heartbeats
   * pass. After a random time, the sender notices and takes the other way.
   */
  public void silenceDirectLinks(int node, long nanosMax) {
    for (int other = 0; other < cut.length; other++) {
      linkSilentUntil[node][other] = silentUntil(nanosMax);
      linkSilentUntil[other][node] = silentUntil(nanosMax);
    }
  }

  private long silentUntil(long nanosMax) {
    return random.nextInt(3) == 0 ? 0 : schedule.now() + random.nextLong(nanosMax);
  }

  /** The same for anything else sent between nodes, which are numbered from 0. */
  public void carry(int from, int to, Runnable arrival) {
    sent++;
    int copies = random.nextDouble() < repeatShare ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      if (!cut[from][to] && random.nextDouble() >= lossShare) {
        schedule.in(random.nextLong(DELAY_MIN_NANOS, delayMaxNanos), arrival);
      }
    }
  }

  /** Whether two nodes, numbered from 0, are connected. */
  public boolean isOpen(int one, int other) {
    return !cut[one][other] && !cut[other][one];
  }

  /** Sets the share of lost messages, 0 … 1. */
  public void lose(double share) {
    lossShare = share;
  }

  /** Sets the share of duplicated messages, 0 … 1. */
  public void repeat(double share) {
    repeatShare = share;
  }

  /** Sets the maximum delay of messages. */
  public void delay(long maxNanos) {
    delayMaxNanos = Math.max(maxNanos, DELAY_MIN_NANOS + 1);
  }

  /** Cuts random connections, in both directions or, if one-sided, in one. */
  public void partition(boolean oneSided) {
    for (int from = 0; from < cut.length; from++) {
      for (int to = 0; to < from; to++) {
        boolean apart = random.nextInt(2) == 0;
        cut[from][to] = apart && !(oneSided && random.nextBoolean());
        cut[to][from] = apart && !(oneSided && random.nextBoolean());
      }
    }
  }

  /** Disconnects one node from all others. */
  public void isolate(int node) {
    for (int other = 0; other < cut.length; other++) {
      cut[node][other] = other != node;
      cut[other][node] = other != node;
    }
  }

  /** Restores all connections. */
  public void joinAll() {
    for (boolean[] row : cut) {
      Arrays.fill(row, false);
    }
  }

  /** Ends all faults of the network. */
  public void heal() {
    joinAll();
    for (long[] row : linkSilentUntil) {
      Arrays.fill(row, 0);
    }
    lossShare = 0;
    repeatShare = 0;
    delayMaxNanos = DELAY_MAX_NANOS;
  }
}
