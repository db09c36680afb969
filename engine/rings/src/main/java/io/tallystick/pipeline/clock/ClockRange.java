package io.tallystick.pipeline.clock;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What is certain about a clock: its {@linkplain SteadyClock origin} lies between two bounds, in
 * nanoseconds. A delayed message widens the range, and never moves the clock out of it.
 */
record ClockRange(long earliest, long latest) {

  /** Clocks that differ by no more than this agree. */
  static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  static ClockRange exactly(long origin) {
    return new ClockRange(origin, origin);
  }

  /**
   * A majority has reached the result's earlier bound, and a majority has not passed its later one.
   * Empty if too few clocks are known.
   */
  static Optional<ClockRange> ofMajority(List<ClockRange> clocks, int majority) {
    if (clocks.size() < majority) {
      return Optional.empty();
    }
    long[] earliest = clocks.stream().mapToLong(ClockRange::earliest).sorted().toArray();
    long[] latest = clocks.stream().mapToLong(ClockRange::latest).sorted().toArray();
    return Optional.of(new ClockRange(earliest[clocks.size() - majority], latest[majority - 1]));
  }

  /** As {@link #ofMajority}, but also empty unless a majority agrees. */
  static Optional<ClockRange> agreed(List<ClockRange> clocks, int majority) {
    for (ClockRange first : clocks) {
      if (clocks.stream()
              .filter(clock -> clock.earliest >= first.earliest && clock.agreesWith(first.earliest))
              .count()
          >= majority) {
        return ofMajority(clocks, majority);
      }
    }
    return Optional.empty();
  }

  boolean agreesWith(long origin) {
    return Math.abs(origin - earliest) <= TOLERANCE_NANOS;
  }

  long nearestTo(long origin) {
    return Math.max(earliest, Math.min(origin, latest));
  }
}
