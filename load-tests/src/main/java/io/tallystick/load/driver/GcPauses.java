package io.tallystick.load.driver;

import java.util.OptionalDouble;

/** Reads the pauses of a server's garbage collector from its metrics (Prometheus' text format). */
final class GcPauses {
  private static final String NAME = "jvm_gc_pause_seconds_sum";

  private GcPauses() {}

  /** Total pauses since the server's start, in seconds; empty if not reported. */
  static OptionalDouble total(String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(NAME))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1).strip()))
        .reduce(Double::sum);
  }
}
