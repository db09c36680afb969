package io.tallystick.pipeline.ingress;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.error.RingError;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's clock for the timestamps of batches. It advances with the monotonic clock, and
 * follows a step of the wall clock only after {@link #SETTLED_MS}, so that a brief clock error
 * neither expires holds early nor extends them. Time during which the machine sleeps counts
 * immediately.
 *
 * <p>If the wall clock jumps forward by more than the limit, no timestamps are assigned, since they
 * can never decrease again, until the clock is corrected or the operator accepts the new time by a
 * restart. The same applies if this clock is ahead of the other members' by more than the limit; a
 * smaller difference only pauses timestamps during a handover. A slow clock requires no rule, since
 * timestamps are never below the newest entry's.
 */
public final class StampClock {
  /** How long a step of the wall clock must last before timestamps follow it, ms. */
  public static final long SETTLED_MS = 300_000;

  /** How long before timestamps follow a forward step another member should take over, ms. */
  static final long HAND_OVER_MS = 60_000;

  /**
   * Smaller differences between the clocks do not count as a step, ms: timestamps follow them
   * immediately.
   */
  static final long STEP_MS_MIN = 500;

  private static final Logger LOG = LoggerFactory.getLogger(StampClock.class);

  /** Retry delay for callers while the clock is refused. */
  private static final long RETRY_AFTER_MS = 5_000;

  private final LongSupplier wallNanos;
  private final LongSupplier monotonicNanos;
  private final LongSupplier sleptNanos;
  private final long jumpMaxNanos;
  private long countedSleepNanos;
  // Difference between wall clock and steady clock (monotonic clock plus sleep): as used for
  // timestamps, and as measured since the last step; equal if there is no step.
  private long acceptedNanos;
  private long steppedToNanos;
  private long steppedAtNanos;
  private volatile long skippedNanos;
  private volatile long aheadNanos;
  private volatile boolean handingOver;

  /**
   * Starts with the current wall clock.
   *
   * @param wallNanos nanoseconds since 1970
   * @param monotonicNanos like {@link System#nanoTime()}
   * @param sleptNanos time that the machine has slept, like {@code SleepTime}; called only after a
   *     step
   * @param jumpMaxMs limit on forward jumps, and on being ahead of other members, ms
   */
  public StampClock(
      LongSupplier wallNanos,
      LongSupplier monotonicNanos,
      LongSupplier sleptNanos,
      long jumpMaxMs) {
    this.wallNanos = wallNanos;
    this.monotonicNanos = monotonicNanos;
    this.sleptNanos = sleptNanos;
    this.jumpMaxNanos = TimeUnit.MILLISECONDS.toNanos(jumpMaxMs);
    this.countedSleepNanos = sleptNanos.getAsLong();
    this.acceptedNanos = wallNanos.getAsLong() - monotonicNanos.getAsLong() - countedSleepNanos;
    this.steppedToNanos = acceptedNanos;
  }

  /**
   * The time for timestamps, in nanoseconds since 1970, whether or not they may be assigned. Must
   * be called regularly to notice the start of a step.
   */
  public synchronized long nanos() {
    long wall = wallNanos.getAsLong();
    long monotonic = monotonicNanos.getAsLong();
    long found = wall - monotonic - countedSleepNanos;
    if (differ(found, acceptedNanos) && differ(found, steppedToNanos)) {
      countSleep();
      found = wall - monotonic - countedSleepNanos;
    }
    long steady = monotonic + countedSleepNanos;
    if (!differ(found, acceptedNanos) || isSettled(found, steady)) {
      acceptedNanos = found;
      steppedToNanos = found;
    } else if (differ(found, steppedToNanos)) {
      steppedToNanos = found;
      steppedAtNanos = steady;
      LOG.warn(
          "the wall clock stepped by {} ms; timestamps will follow if this lasts for {} s",
          TimeUnit.NANOSECONDS.toMillis(found - acceptedNanos),
          TimeUnit.MILLISECONDS.toSeconds(SETTLED_MS));
    }
    return steady + acceptedNanos + skippedNanos;
  }

  /**
   * Moves the time for timestamps ahead of the wall clock, for good. Unlike a step of the wall
   * clock, this counts at once and has no limit. Only a temporary node does it.
   */
  public synchronized void skip(long nanos) {
    skippedNanos += nanos;
  }

  /** The sum of all skips, ns. */
  public long skippedNanos() {
    return skippedNanos;
  }

  private boolean isSettled(long found, long steady) {
    return !differ(found, steppedToNanos)
        && found - acceptedNanos <= jumpMaxNanos
        && steady - steppedAtNanos >= TimeUnit.MILLISECONDS.toNanos(SETTLED_MS);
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

  /**
   * Difference of the wall clock from the time used for timestamps, ns; negative if it stepped
   * back.
   */
  public synchronized long steppedNanos() {
    nanos();
    return steppedToNanos - acceptedNanos;
  }

  /**
   * Sets the result of a comparison with the other members' clocks.
   *
   * @param newAheadNanos difference from their clocks, negative if this one is behind; 0 if it
   *     agrees or nothing is known
   */
  public void compared(long newAheadNanos) {
    aheadNanos = newAheadNanos;
  }

  /**
   * Sets whether leadership is being handed over because of this clock; no timestamps are assigned
   * meanwhile.
   */
  public void handsOver(boolean now) {
    handingOver = now;
  }

  /**
   * Why another member should lead: {@code clock_jumped} or {@code clock_differs}; null if this
   * clock is fine.
   */
  public synchronized TallystickException trouble() {
    long stepped = steppedNanos();
    long lasted = monotonicNanos.getAsLong() + countedSleepNanos - steppedAtNanos;
    if (stepped > jumpMaxNanos
        || (stepped > 0 && lasted >= TimeUnit.MILLISECONDS.toNanos(SETTLED_MS - HAND_OVER_MS))) {
      return jumped(stepped);
    }
    return aheadNanos == 0 ? null : differs();
  }

  /**
   * The time for a new timestamp, in nanoseconds since 1970.
   *
   * @throws TallystickException UNAVAILABLE: {@code clock_jumped}, {@code clock_differs}
   */
  synchronized long now() {
    long nanos = nanos();
    if (steppedToNanos - acceptedNanos > jumpMaxNanos) {
      throw jumped(steppedToNanos - acceptedNanos);
    }
    if (handingOver || aheadNanos > jumpMaxNanos) {
      throw differs();
    }
    return nanos;
  }

  private static TallystickException jumped(long nanos) {
    return refused(
        RingError.CLOCK_JUMPED,
        "the wall clock jumped forward by "
            + TimeUnit.NANOSECONDS.toSeconds(nanos)
            + " s; correct it, or restart the node to accept the new time");
  }

  private TallystickException differs() {
    long ahead = aheadNanos;
    return refused(
        RingError.CLOCK_DIFFERS,
        "the wall clock is "
            + TimeUnit.NANOSECONDS.toMillis(Math.abs(ahead))
            + (ahead < 0 ? " ms behind" : " ms ahead of")
            + " those of the other members; correct it");
  }

  private static TallystickException refused(ErrorCode code, String why) {
    return code.retry(why, RETRY_AFTER_MS);
  }
}
