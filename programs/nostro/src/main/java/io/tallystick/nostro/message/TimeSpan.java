package io.tallystick.nostro.message;

/**
 * A period in milliseconds since 1970. It excludes its end, so consecutive reports do not overlap.
 * An empty period is unknown: it contains nothing, and lies within nothing.
 */
public record TimeSpan(long fromMs, long toMs) {
  public static final TimeSpan UNKNOWN = new TimeSpan(0, 0);

  /** A single millisecond. */
  public static TimeSpan at(long timeMs) {
    return new TimeSpan(timeMs, timeMs + 1);
  }

  public boolean isKnown() {
    return fromMs < toMs;
  }

  public boolean contains(TimeSpan other) {
    return other.isKnown() && fromMs <= other.fromMs && other.toMs <= toMs;
  }

  /** The shortest period that contains two known ones. */
  public TimeSpan join(TimeSpan other) {
    return new TimeSpan(Math.min(fromMs, other.fromMs), Math.max(toMs, other.toMs));
  }
}
