package io.tallystick.fx.demo;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** Clock of the simulated day. It advances only between steps. Not thread-safe. */
public final class DemoClock implements InstantSource {
  private final ZoneId zone;
  private Instant now;

  /**
   * Creates a clock.
   *
   * @param zone of the desk
   * @param begin the initial time
   */
  public DemoClock(ZoneId zone, Instant begin) {
    this.zone = zone;
    this.now = begin;
  }

  void set(LocalDate date, LocalTime time) {
    now = date.atTime(time).atZone(zone).toInstant();
  }

  LocalDate today() {
    return now.atZone(zone).toLocalDate();
  }

  @Override
  public Instant instant() {
    return now;
  }
}
