package io.tallystick.gatling.command;

import io.gatling.charts.stats.GeneralStats;
import io.gatling.charts.stats.Group;
import io.gatling.charts.stats.LogFileData;
import io.gatling.charts.stats.LogFileReader;
import io.gatling.charts.stats.RequestStatsPath;
import io.gatling.commons.stats.OK$;
import io.gatling.commons.stats.Status;
import io.gatling.core.config.GatlingConfiguration;
import io.gatling.core.stats.ErrorStats;
import io.tallystick.baseline.Metric;
import io.tallystick.gatling.run.Figures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Gatling's own statistics of a run, which exist for every simulation.
 *
 * @param folder contains {@code simulation.log} and the report
 */
record RunLog(Path folder, LogFileData data) {
  /** With more names, chance alone would make the percentiles of one of them worse. */
  private static final int NAMES_JUDGED_MAX = 20;

  /** With more names, they are probably generated, and differ from run to run. */
  private static final int NAMES_COMPARED_MAX = 200;

  private static final int ERRORS_SHOWN_MAX = 5;

  private static final double PERCENT = 100;

  /** A change of the failures by up to this many percentage points is noise. */
  private static final double FAILED_RESOLUTION = 0.1;

  private static final Option<Status> SUCCESSFUL = Option.apply(OK$.MODULE$);

  static RunLog read(Path run) {
    return new RunLog(
        run,
        LogFileReader.apply(
                run.getFileName().toString(), run.getParent(), GatlingConfiguration.load())
            .read());
  }

  /** The text that Gatling was given as the run's description. */
  String description() {
    return data.runInfo().runDescription();
  }

  /**
   * The most frequent errors that belong to no sent request, such as a request that could not be
   * built; empty if there were none. Gatling's assertions do not count them.
   */
  Optional<String> errors() {
    // Gatling's list for the whole run also contains the reasons of failed requests.
    Map<String, Integer> counts = new LinkedHashMap<>();
    errors(Option.empty(), Option.empty()).forEach(one -> counts.put(one.message(), one.count()));
    for (RequestStatsPath request : requests()) {
      errors(request.group(), Option.apply(request.request()))
          .forEach(one -> counts.merge(one.message(), -one.count(), Integer::sum));
    }
    return counts.entrySet().stream()
        .filter(one -> one.getValue() > 0)
        .limit(ERRORS_SHOWN_MAX)
        .map(one -> String.format(Locale.ROOT, "%s (%,d)", one.getKey().strip(), one.getValue()))
        .reduce((first, next) -> first + "; " + next);
  }

  private List<ErrorStats> errors(Option<Group> group, Option<String> name) {
    return CollectionConverters.asJava(data.errors(name, group));
  }

  /**
   * Percentiles of the successful requests, and the share of failures. Each request name has its
   * own percentiles too, so that a slow request does not hide a fast one's regression, and a
   * comparison notices a missing request. There are no values if no request succeeded.
   */
  Figures figures() {
    Optional<GeneralStats> found = total(SUCCESSFUL);
    if (found.isEmpty()) {
      return new Figures("no request succeeded", Map.of());
    }
    GeneralStats succeeded = found.get();
    long all = total(Option.empty()).orElseThrow().count();
    long failed = all - succeeded.count();
    Map<Metric, Double> values = new LinkedHashMap<>();
    values.put(Metric.rate("requests_per_s", false), succeeded.meanRequestsPerSec());
    values.put(new Metric("failed_percent", true, true, FAILED_RESOLUTION), failed * PERCENT / all);
    values.putAll(percentiles("", succeeded, /* judged= */ true));
    List<RequestStatsPath> requests = requests();
    boolean judged = requests.size() <= NAMES_JUDGED_MAX;
    if (requests.size() <= NAMES_COMPARED_MAX) {
      for (RequestStatsPath request : requests) {
        stats(request.group(), Option.apply(request.request()), SUCCESSFUL)
            .ifPresent(own -> values.putAll(percentiles(title(request) + ": ", own, judged)));
      }
    }
    String summary =
        String.format(
            Locale.ROOT,
            "%,.1f requests/s; %,d requests succeeded, p50 %,d ms, p99 %,d ms; %s failed",
            succeeded.meanRequestsPerSec(),
            succeeded.count(),
            percentileMs(succeeded, 50),
            percentileMs(succeeded, 99),
            failed == 0 ? "none" : String.format(Locale.ROOT, "%,d", failed));
    if (requests.size() > NAMES_COMPARED_MAX) {
      summary += "; with over " + NAMES_COMPARED_MAX + " request names, a baseline has only totals";
    }
    return new Figures(summary, values);
  }

  private List<RequestStatsPath> requests() {
    return CollectionConverters.asJava(data.statsPaths()).stream()
        .filter(RequestStatsPath.class::isInstance)
        .map(RequestStatsPath.class::cast)
        .toList();
  }

  private Optional<GeneralStats> total(Option<Status> status) {
    return stats(Option.empty(), Option.empty(), status);
  }

  private Optional<GeneralStats> stats(
      Option<Group> group, Option<String> name, Option<Status> status) {
    return OptionConverters.toJava(data.requestGeneralStats(name, group, status))
        .filter(stats -> stats.count() > 0);
  }

  private static String title(RequestStatsPath request) {
    List<String> parts = new ArrayList<>();
    OptionConverters.toJava(request.group())
        .ifPresent(group -> parts.addAll(CollectionConverters.asJava(group.hierarchy())));
    parts.add(request.request());
    return String.join(" / ", parts);
  }

  private static Map<Metric, Double> percentiles(
      String prefix, GeneralStats stats, boolean judged) {
    Map<Metric, Double> values = new LinkedHashMap<>();
    values.put(new Metric(prefix + "p50_ms", true, judged, 1), (double) percentileMs(stats, 50));
    values.put(new Metric(prefix + "p99_ms", true, judged, 1), (double) percentileMs(stats, 99));
    return values;
  }

  private static long percentileMs(GeneralStats stats, double percent) {
    return ((Number) stats.percentile().apply(percent)).longValue();
  }
}
