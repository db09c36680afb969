package io.tallystick.cluster.link;

/**
 * The difference between another node's {@link System#nanoTime()} and this node's. Each message
 * shows it plus its own transit time, so the smallest recent value is the best estimate.
 */
final class PeerClock {
  private final long periodNanos;

  private long periodBeganNanos;
  private long smallest;
  private long smallestBefore;

  /**
   * Begins with the first message of the other node's run.
   *
   * @param periodNanos a measurement counts for one to two such periods, because clocks drift
   */
  PeerClock(long periodNanos, long sentNanos, long nowNanos) {
    this.periodNanos = periodNanos;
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
    if (nowNanos - periodBeganNanos >= periodNanos) {
      periodBeganNanos = nowNanos;
      smallestBefore = smallest;
      smallest = difference;
    } else {
      smallest = Math.min(smallest, difference);
    }
  }

  /** By how much this node's clock is ahead, plus the shortest recent transit time. */
  long differenceNanos() {
    return Math.min(smallest, smallestBefore);
  }
}
