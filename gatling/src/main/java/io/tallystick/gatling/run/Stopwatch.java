package io.tallystick.gatling.run;

import java.util.concurrent.TimeUnit;

/** Times one request more finely than Gatling, whose clock has whole milliseconds. */
final class Stopwatch {
  private volatile long startNanos = System.nanoTime();
  private volatile long stopNanos;

  void restart() {
    startNanos = System.nanoTime();
  }

  Stopwatch stop() {
    stopNanos = System.nanoTime();
    return this;
  }

  long micros() {
    return TimeUnit.NANOSECONDS.toMicros(stopNanos - startNanos);
  }
}
