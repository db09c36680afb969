package io.tallystick.simulation.world;

/** The two clocks of one machine. */
public final class SimulatedClock {
  /** Start of every run on a correct wall clock: 2027-01-15. */
  private static final long START_NANOS = 1_800_000_000_000_000_000L;

  private final Schedule schedule;
  private final long monotonicOrigin;
  private long wallOffset;
  private long furthestAhead;

  /** {@code monotonicOrigin}: value of the monotonic clock at the start of the run. */
  public SimulatedClock(Schedule schedule, long monotonicOrigin) {
    this.schedule = schedule;
    this.monotonicOrigin = monotonicOrigin;
  }

  public long nanoTime() {
    return monotonicOrigin + schedule.now();
  }

  public long wallNanos() {
    return START_NANOS + schedule.now() + wallOffset;
  }

  /** Moves the wall clock; negative values move it back. */
  public void jump(long nanos) {
    wallOffset += nanos;
    furthestAhead = Math.max(furthestAhead, wallOffset);
  }

  /** Corrects the wall clock. */
  public void setRight() {
    wallOffset = 0;
  }

  /** What the wall clock would show if it had stayed as far ahead as it ever was. */
  public long latestNanos() {
    return START_NANOS + schedule.now() + furthestAhead;
  }
}
