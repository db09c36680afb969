package io.tallystick.gatling.command;

import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The figures of a plain simulation: percentiles of the successful requests, and the share of
 * failures. Each request name has its own percentiles too, so that a slow request does not hide a
 * fast one's regression, and a comparison notices a missing request. Not thread-safe.
 */
final class PlainFigures {
  /** With more names, chance alone would make the percentiles of one of them worse. */
  private static final int NAMES_JUDGED_MAX = 20;

  /** With more names, they are probably generated, and differ from run to run. */
  private static final int NAMES_COMPARED_MAX = 200;

  private static final double PERCENT = 100;
  private static final int DIGITS = 3;

  /** A change of the failures by up to this many percentage points is noise. */
  private static final Metric FAILED = new Metric("failed_percent", true, true, 0.1);

  /** Gatling's clock has whole milliseconds. */
  private static final double RESOLUTION_MS = 1;

  private final Histogram all = new Histogram(DIGITS);
  private final Map<String, Histogram> byName = new LinkedHashMap<>();
  private long failed;

  void add(String request, long ms, boolean succeeded) {
    if (byName.size() <= NAMES_COMPARED_MAX) {
      byName.computeIfAbsent(request, absent -> new Histogram(DIGITS));
    }
    if (!succeeded) {
      failed++;
      return;
    }
    long micros = TimeUnit.MILLISECONDS.toMicros(Math.max(0, ms));
    all.recordValue(micros);
    if (byName.containsKey(request)) {
      byName.get(request).recordValue(micros);
    }
  }

  /**
   * Adds the figures to a run, unless no request succeeded. Returns them in one line.
   *
   * @param perSecond successful requests
   */
  String addTo(Recording run, double perSecond) {
    run.failures(failed == 0 ? Map.of() : Map.of("requests", failed));
    long succeeded = all.getTotalCount();
    if (succeeded == 0) {
      return "no request succeeded";
    }
    run.sum(Metric.rate("requests_per_s", false), perSecond);
    run.mean(FAILED, failed * PERCENT / (succeeded + failed), succeeded + failed);
    addPercentiles(run, "", all, /* judged= */ true);
    boolean judged = byName.size() <= NAMES_JUDGED_MAX;
    boolean compared = byName.size() <= NAMES_COMPARED_MAX;
    if (compared) {
      byName.forEach((name, times) -> addPercentiles(run, name + ": ", times, judged));
    }
    return String.format(
        Locale.ROOT,
        "%,.1f requests/s; %,d requests succeeded, p50 %,.0f ms, p99 %,.0f ms; %s failed%s",
        perSecond,
        succeeded,
        run.values().get(Metric.time("p50_ms", RESOLUTION_MS)),
        run.values().get(Metric.time("p99_ms", RESOLUTION_MS)),
        failed == 0 ? "none" : String.format(Locale.ROOT, "%,d", failed),
        compared
            ? ""
            : "; with over " + NAMES_COMPARED_MAX + " request names, a baseline has only totals");
  }

  private static void addPercentiles(
      Recording run, String prefix, Histogram micros, boolean judged) {
    String name = prefix + "all";
    run.latencies(name, micros)
        .percentile(new Metric(prefix + "p50_ms", true, judged, RESOLUTION_MS), name, 50)
        .percentile(new Metric(prefix + "p99_ms", true, judged, RESOLUTION_MS), name, 99);
  }
}
