package io.tallystick.pipeline.clock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's wall clock without its steps. It advances with the monotonic clock, and follows a step
 * only after {@link #SETTLED_MS}, so that a brief clock error neither expires holds early nor
 * extends them. It never follows a forward jump beyond the limit by itself. Time during which the
 * machine sleeps counts immediately.
 *
 * <p>A clock's <em>origin</em> is its time minus {@link #elapsedNanos}, so it is constant while the
 * clock runs evenly. Not thread-safe.
 */
public final class SteadyClock {

  /** How long a step of the wall clock must last before this clock follows it, ms. */
  static final long SETTLED_MS = 300_000;

  /** Smaller corrections are no step, and count immediately, ms. */
  static final long STEP_MS_MIN = 500;

  private static final Logger LOG = LoggerFactory.getLogger(SteadyClock.class);

  private final LongSupplier wallNanos;
  private final LongSupplier monotonicNanos;
  private final LongSupplier sleptNanos;
  private final long jumpMaxNanos;
  private long countedSleepNanos;
  private long origin;
  private long wallOrigin;
  private long steppedAtNanos;

  /**
   * Starts with the current wall clock.
   *
   * @param wallNanos nanoseconds since 1970
   * @param monotonicNanos like {@link System#nanoTime()}
   * @param sleptNanos time that the machine has slept, like {@code SleepTime}; called only after a
   *     step
   * @param jumpMaxMs limit on forward jumps
   */
  public SteadyClock(
      LongSupplier wallNanos,
      LongSupplier monotonicNanos,
      LongSupplier sleptNanos,
      long jumpMaxMs) {
    this.wallNanos = wallNanos;
    this.monotonicNanos = monotonicNanos;
    this.sleptNanos = sleptNanos;
    this.jumpMaxNanos = TimeUnit.MILLISECONDS.toNanos(jumpMaxMs);
    this.countedSleepNanos = sleptNanos.getAsLong();
    this.origin = wallNanos.getAsLong() - monotonicNanos.getAsLong() - countedSleepNanos;
    this.wallOrigin = origin;
  }

  /** Reads the machine's clocks and updates both origins. Returns the monotonic time plus sleep. */
  long elapsedNanos() {
    long before = monotonicNanos.getAsLong();
    long wall = wallNanos.getAsLong();
    long monotonic = monotonicNanos.getAsLong();
    // A pause of this thread between the readings would look like a step.
    if (!differ(before, monotonic)) {
      follow(wall, monotonic);
    }
    return monotonic + countedSleepNanos;
  }

  private void follow(long wall, long monotonic) {
    long found = wall - monotonic - countedSleepNanos;
    if (differ(found, origin) && differ(found, wallOrigin)) {
      countSleep();
      found = wall - monotonic - countedSleepNanos;
    }
    long elapsed = monotonic + countedSleepNanos;
    if (!differ(found, origin) || isSettled(found, elapsed)) {
      origin = found;
      wallOrigin = found;
    } else if (differ(found, wallOrigin)) {
      LOG.warn(
          "the wall clock stepped by {} ms", TimeUnit.NANOSECONDS.toMillis(found - wallOrigin));
      wallOrigin = found;
      steppedAtNanos = elapsed;
    }
  }

  private boolean isSettled(long found, long elapsed) {
    return !differ(found, wallOrigin)
        && !isBeyondLimit(found - origin)
        && elapsed - steppedAtNanos >= TimeUnit.MILLISECONDS.toNanos(SETTLED_MS);
  }

  private void countSleep() {
    long slept = sleptNanos.getAsLong();
    if (differ(slept, countedSleepNanos)) {
      countedSleepNanos = slept;
    }
  }

  private static boolean differ(long nanos, long otherNanos) {
    return Math.abs(nanos - otherNanos) >= TimeUnit.MILLISECONDS.toNanos(STEP_MS_MIN);
  }

  boolean isBeyondLimit(long jumpNanos) {
    return jumpNanos > jumpMaxNanos;
  }

  long origin() {
    return origin;
  }

  /** Equal to {@link #origin} unless a step is pending. */
  long wallOrigin() {
    return wallOrigin;
  }

  void acceptStep() {
    origin = wallOrigin;
  }
}
