package io.tallystick.account.cluster;

import java.util.concurrent.TimeUnit;

/**
 * Converts another node's {@link System#nanoTime()} to this node's, so that a deadline counts the
 * time in transit without any wall clock. Each message shows the difference of the two clocks plus
 * its own transit time, so the smallest recent value is the best estimate. A converted time is late
 * by the transit time of the fastest recent message.
 */
final class PeerClock {
  /** A measurement counts for one to two such periods, because clocks drift. */
  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(15);

  private long periodBeganNanos;
  private long smallest;
  private long smallestBefore;

  /** Begins with the first message of the other node's run. */
  PeerClock(long sentNanos, long nowNanos) {
    periodBeganNanos = nowNanos;
    smallest = nowNanos - sentNanos;
    smallestBefore = smallest;
  }

  /**
   * Records a message. Only a message ends a period, so those that were stuck during a long pause
   * are compared with the ones before it.
   */
  void received(long sentNanos, long nowNanos) {
    long difference = nowNanos - sentNanos;
    if (nowNanos - periodBeganNanos >= PERIOD_NANOS) {
      periodBeganNanos = nowNanos;
      smallestBefore = smallest;
      smallest = difference;
    } else {
      smallest = Math.min(smallest, difference);
    }
  }

  long toLocal(long peerNanos) {
    return peerNanos + Math.min(smallest, smallestBefore);
  }
}
