package io.tallystick.cluster.outbox;

/**
 * Converts another node's {@link System#nanoTime()} to this node's, so that a deadline counts the
 * time in transit without any wall clock. Each message shows the difference of the two clocks plus
 * its own transit time, so the smallest recent value is the best estimate. A converted time is late
 * by the transit time of the fastest recent message.
 */
public final class PeerClock {
  private final long periodNanos;

  private long periodBeganNanos;
  private long smallest;
  private long smallestBefore;

  /**
   * Begins with the first message of the other node's run.
   *
   * @param periodNanos a measurement counts for one to two such periods, because clocks drift
   */
  public PeerClock(long periodNanos, long sentNanos, long nowNanos) {
    this.periodNanos = periodNanos;
    periodBeganNanos = nowNanos;
    smallest = nowNanos - sentNanos;
    smallestBefore = smallest;
  }

  /**
   * Records a message. Only a message ends a period, so those that were stuck during a long pause
   * are compared with the ones before it.
   */
  public void received(long sentNanos, long nowNanos) {
    long difference = nowNanos - sentNanos;
    if (nowNanos - periodBeganNanos >= periodNanos) {
      periodBeganNanos = nowNanos;
      smallestBefore = smallest;
      smallest = difference;
    } else {
      smallest = Math.min(smallest, difference);
    }
  }

  public long toLocal(long peerNanos) {
    return peerNanos + differenceNanos();
  }

  /** By how much this node's clock is ahead, plus the shortest recent transit time. */
  long differenceNanos() {
    return Math.min(smallest, smallestBefore);
  }
}
