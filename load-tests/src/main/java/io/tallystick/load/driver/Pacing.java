package io.tallystick.load.driver;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Decides when a connection sends its next request. */
interface Pacing {
  /** Meaning of {@link #next()}: no further request. */
  long OVER = Long.MIN_VALUE;

  /**
   * Draws the next request.
   *
   * @return when it is due ({@link System#nanoTime()}), also if that has passed, or {@link #OVER}
   */
  long next();

  /** Closed model: a request starts as soon as the connection's previous one is answered. */
  static Pacing closed(Window window, LongSupplier clock) {
    return () -> {
      long now = clock.getAsLong();
      return window.over(now) ? OVER : now;
    };
  }

  /**
   * Open model: connections draw the next due request from one schedule. If all connections were
   * busy, it starts late, but its latency still counts from its due time.
   *
   * @param nextIndex shared by all connections
   */
  static Pacing open(OpenSchedule schedule, AtomicLong nextIndex) {
    return () -> schedule.dueNanos(nextIndex.getAndIncrement());
  }
}
