package io.tallystick.fx.trades.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** A cut-off: a time on the value date in a zone. */
public record CutOff(LocalTime time, ZoneId zone) {
  /** The last moment before the cut-off passes. */
  public Instant on(LocalDate valueDate) {
    return valueDate.atTime(time).atZone(zone).toInstant();
  }

  /** Whether a moment is past the cut-off of a value date. */
  public boolean isOver(LocalDate valueDate, Instant moment) {
    return moment.isAfter(on(valueDate));
  }

  @Override
  public String toString() {
    return time + " " + zone;
  }
}
