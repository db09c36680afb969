package io.tallystick.fx.trades.calendar;

import io.tallystick.base.Checks;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** The times at which a value date opens and closes, both on that date. */
public record DayHours(LocalTime opens, LocalTime closes, ZoneId zone) {
  public DayHours {
    Checks.that(opens.isBefore(closes), "a value date opens before it closes");
  }

  public LocalDate today(Instant now) {
    return LocalDate.ofInstant(now, zone);
  }

  public Instant opening(LocalDate valueDate) {
    return new CutOff(opens, zone).on(valueDate);
  }

  public Instant closing(LocalDate valueDate) {
    return new CutOff(closes, zone).on(valueDate);
  }
}
