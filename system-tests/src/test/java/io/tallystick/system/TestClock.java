package io.tallystick.system;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * The date of tests that run programs, whose results depend on the weekday, holidays and the time
 * of day. A node and its programs must share one clock: see {@link NodeSetup#clock}, and {@link
 * FixedDate} for processes.
 */
public final class TestClock {
  /**
   * A Wednesday morning, hours before the next cut-off or close of a window. {@code
   * -Dtests.date=2026-12-31T23:00:00Z} chooses another.
   */
  public static final Instant START =
      Instant.parse(System.getProperty("tests.date", "2026-11-18T09:00:00Z"));

  private TestClock() {}

  /** A clock in UTC that begins at the tests' date now, and runs at the real speed. */
  public static Clock start() {
    return from(START);
  }

  /** The same from another time. */
  public static Clock from(Instant start) {
    return Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), start));
  }
}
