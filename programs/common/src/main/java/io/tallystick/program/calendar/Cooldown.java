package io.tallystick.program.calendar;

import java.time.Duration;
import java.time.Instant;

/** The pause between two runs of a server's work. It also ends if the clock is set back. */
public final class Cooldown {
  private final Duration length;
  private Instant start = Instant.MIN;

  public Cooldown(Duration length) {
    this.length = length;
  }

  public void begin(Instant now) {
    start = now;
  }

  public void end() {
    start = Instant.MIN;
  }

  /** Begins the next pause if this one is over, and returns whether it was. */
  public boolean tryBegin(Instant now) {
    if (!isOver(now)) {
      return false;
    }
    begin(now);
    return true;
  }

  public boolean isOver(Instant now) {
    return isOver(start, length, now);
  }

  /** For a pause whose start the caller keeps. */
  public static boolean isOver(Instant start, Duration length, Instant now) {
    return now.isBefore(start) || !now.isBefore(start.plus(length));
  }
}
