package io.tallystick.fx.app.cli;

import java.time.Duration;
import java.time.Instant;

/** The pause between two runs of a server's work. It also ends if the clock is set back. */
final class Cooldown {
  private final Duration length;
  private Instant start = Instant.MIN;

  Cooldown(Duration length) {
    this.length = length;
  }

  void begin(Instant now) {
    start = now;
  }

  boolean isOver(Instant now) {
    return now.isBefore(start) || !now.isBefore(start.plus(length));
  }
}
