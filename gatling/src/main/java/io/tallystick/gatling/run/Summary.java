package io.tallystick.gatling.run;

import io.tallystick.baseline.Metric;
import io.tallystick.gatling.measure.Measurements;
import io.tallystick.gatling.measure.ResponseTimes;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A run in one line. */
final class Summary {
  private Summary() {}

  static String of(Measurements measured) {
    return line(measured, "transfers", "");
  }

  /** For programs, whose requests settle no fixed number of transfers. */
  static String byRequest(Measurements measured) {
    String successes = counts(measured.successes());
    return line(measured, "requests", successes.isEmpty() ? "" : " (" + successes + ")");
  }

  private static String line(Measurements measured, String unit, String successes) {
    ResponseTimes times = measured.responseTimes();
    Map<Metric, Double> percentiles = Figures.percentiles(measured);
    String line =
        String.format(
            Locale.ROOT,
            "%,.1f %s/s without the warm-up; %,d requests succeeded%s, p50 %s, p99 %s",
            measured.transfersPerSecond(),
            unit,
            times.count(),
            successes,
            ms(percentiles.get(Figures.P50)),
            ms(percentiles.get(Figures.P99)));
    String refusals = counts(measured.refusals());
    return line + (refusals.isEmpty() ? "; none failed" : "; failed: " + refusals);
  }

  private static String counts(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .map(one -> String.format(Locale.ROOT, "%s %,d", one.getKey(), one.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String ms(Double time) {
    return time != null ? String.format(Locale.ROOT, "%,.2f ms", time) : "not known";
  }
}
