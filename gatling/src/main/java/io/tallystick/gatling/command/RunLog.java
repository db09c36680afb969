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
import java.nio.file.Path;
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
  private static final int ERRORS_SHOWN_MAX = 5;

  private static final Option<Status> SUCCESSFUL = Option.apply(OK$.MODULE$);

  static RunLog read(Path run) {
    return new RunLog(
        run,
        LogFileReader.apply(
                run.getFileName().toString(), run.getParent(), GatlingConfiguration.load())
            .read());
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

  /** Over the whole run; 0 if none succeeded. */
  double successesPerSecond() {
    return OptionConverters.toJava(
            data.requestGeneralStats(Option.empty(), Option.empty(), SUCCESSFUL))
        .map(GeneralStats::meanRequestsPerSec)
        .orElse(0.0);
  }

  private List<RequestStatsPath> requests() {
    return CollectionConverters.asJava(data.statsPaths()).stream()
        .filter(RequestStatsPath.class::isInstance)
        .map(RequestStatsPath.class::cast)
        .toList();
  }
}
