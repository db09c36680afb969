package io.tallystick.fx.app.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** Clock of the simulated day. It advances only between steps, until it follows a real one. */
public final class DemoClock implements InstantSource {
  private final ZoneId zone;
  private volatile InstantSource source;

  /**
   * Creates a clock.
   *
   * @param zone of the desk
   * @param begin the initial time
   */
  public DemoClock(ZoneId zone, Instant begin) {
    this.zone = zone;
    this.source = InstantSource.fixed(begin);
  }

  void set(LocalDate date, LocalTime time) {
    source = InstantSource.fixed(date.atTime(time).atZone(zone).toInstant());
  }

  /** Goes on from its time at the speed of another clock. */
  void follow(InstantSource real) {
    source = InstantSource.offset(real, Duration.between(real.instant(), instant()));
  }

  @Override
  public Instant instant() {
    return source.instant();
  }
}
