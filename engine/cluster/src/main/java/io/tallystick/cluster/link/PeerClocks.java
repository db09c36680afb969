package io.tallystick.cluster.link;

import io.tallystick.settlement.ClockReading;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Converts readings of the peers' monotonic clocks, without any wall clock. As in NTP, the fastest
 * recent messages in the two directions make a round trip, and each is taken to last half of it. So
 * a link that is slower in one direction shows as slow in both. Thread-safe.
 */
public final class PeerClocks implements ClockReading.Converter {
  /** Clocks that differ by 50 parts in a million drift 0.1 ms in it. */
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final long ownClock;

  /**
   * The clock readings in each message on a link.
   *
   * @param sent when the message left
   * @param receiverClock the receiver's clock as the sender knows it; 0 if it knows none
   * @param differenceNanos the sender's {@link PeerClock#differenceNanos} for that clock
   */
  record Stamp(ClockReading sent, long receiverClock, long differenceNanos) {}

  /** By node. */
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

  private static final class Peer {
    private final long clock;
    private final PeerClock inbound;

    /** By how much this node's clock is ahead; empty until a round trip is known. */
    private volatile OptionalLong aheadNanos = OptionalLong.empty();

    Peer(ClockReading sent, long nowNanos) {
      this.clock = sent.clock();
      this.inbound = new PeerClock(PERIOD_NANOS, sent.nanos(), nowNanos);
    }
  }

  public PeerClocks(long ownClock) {
    this.ownClock = ownClock;
  }

  /** For a message that leaves now. */
  Stamp stamp(int to, long nowNanos) {
    ClockReading now = new ClockReading(ownClock, nowNanos);
    Peer peer = peers.get(to);
    if (peer == null) {
      return new Stamp(now, 0, 0);
    }
    synchronized (peer) {
      return new Stamp(now, peer.clock, peer.inbound.differenceNanos());
    }
  }

  void received(int from, Stamp stamp, long nowNanos) {
    ClockReading sent = stamp.sent();
    Peer peer =
        peers.compute(
            from,
            (same, known) ->
                known != null && known.clock == sent.clock() ? known : new Peer(sent, nowNanos));
    synchronized (peer) {
      peer.inbound.received(sent.nanos(), nowNanos);
      if (stamp.receiverClock() == ownClock) {
        long inboundNanos = peer.inbound.differenceNanos();
        long roundTripNanos = inboundNanos + stamp.differenceNanos();
        peer.aheadNanos = OptionalLong.of(inboundNanos - roundTripNanos / 2);
      }
    }
  }

  @Override
  public OptionalLong toLocal(ClockReading reading) {
    if (reading.clock() == ownClock) {
      return OptionalLong.of(reading.nanos());
    }
    for (Peer peer : peers.values()) {
      OptionalLong ahead = peer.aheadNanos;
      if (peer.clock == reading.clock() && ahead.isPresent()) {
        return OptionalLong.of(reading.nanos() + ahead.getAsLong());
      }
    }
    return OptionalLong.empty();
  }
}
