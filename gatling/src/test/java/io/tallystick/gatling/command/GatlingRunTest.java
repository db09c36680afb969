package io.tallystick.gatling.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gatling.charts.stats.Group;
import io.gatling.charts.stats.LogFileData;
import io.gatling.charts.stats.LogFileReader$;
import io.gatling.charts.stats.PercentVsTimePlot;
import io.gatling.core.config.GatlingConfiguration;
import io.tallystick.base.ScriptedServer;
import io.tallystick.baseline.Recording;
import io.tallystick.gatling.SteadyState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** The results of a run match Gatling's own log, counted entry by entry. */
@Tag("ci")
final class GatlingRunTest {
  private static final int EXACT = Integer.MAX_VALUE;
  private static final Option<String> ALL = Option.empty();

  private static final Group P99_GROUP =
      new Group(CollectionConverters.asScala(List.of("p99 of successful requests")).toList());

  @TempDir Path folder;
  private final AtomicInteger transfers = new AtomicInteger();

  private final Map<String, String> settings =
      Map.ofEntries(
          Map.entry("rate", "150"),
          Map.entry("seconds", "3"),
          Map.entry("warmUpSeconds", "1"),
          Map.entry("accounts", "10"),
          Map.entry("failedPercent", "50"),
          Map.entry("p99Ms", "60000"));

  @AfterEach
  void forgetSettings() {
    settings.keySet().forEach(System::clearProperty);
    System.clearProperty("url");
  }

  @Test
  void percentilesAreThoseOfSuccessfulRequestsInTheLog() throws Exception {
    settings.forEach(System::setProperty);
    StringWriter output = new StringWriter();
    Recording recording = new Recording();
    int code;
    try (ScriptedServer ledger = new ScriptedServer(this::answer)) {
      System.setProperty("url", ledger.url().toString());
      GatlingRun run =
          new GatlingRun(
              SteadyState.class,
              folder.resolve("results"),
              folder,
              new RunOutput(),
              new Interruption());
      code = run.run(List.of(), new PrintWriter(output), recording);
    }
    assertThat(code).as(output.toString()).isZero();
    List<String> lines = output.toString().lines().toList();
    Path report = Path.of(lines.get(lines.size() - 2).replace("report: ", ""));
    assertThat(report).exists();
    LogFileData log =
        LogFileReader$.MODULE$
            .apply(
                report.getParent().getFileName().toString(),
                folder.resolve("results"),
                GatlingConfiguration.load())
            .read();
    long all = log.requestGeneralStats(ALL, Option.empty(), Option.empty()).get().count();
    Map<Integer, Long> succeeded =
        CollectionConverters.asJava(log.responseTimeDistribution(EXACT, ALL, Option.empty())._1())
            .stream()
            .collect(
                Collectors.toMap(
                    PercentVsTimePlot::time, plot -> Math.round(plot.value() * all / 100)));
    long count = succeeded.values().stream().mapToLong(Long::longValue).sum();
    assertThat(count).isBetween(100L, all - 1);
    Map<String, Double> named = new HashMap<>();
    recording.values().forEach((metric, value) -> named.put(metric.name(), value));
    // The log has whole milliseconds. The finer time begins just before Gatling's, and ends after
    // it.
    assertThat(named.get("p50_ms")).isCloseTo(percentile(succeeded, count, 50), within(2.0));
    assertThat(recording.latenciesOf("all").getTotalCount()).isEqualTo(count);
    double p99 = percentile(succeeded, count, 99);
    assertThat(named.get("p99_ms")).isBetween(p99 - 1.1, p99 * 1.25);
    assertThat(log.groupCumulatedResponseTimeGeneralStats(P99_GROUP, Option.empty()).get().max())
        .isEqualTo((int) p99);
    assertThat(lines.get(lines.size() - 1))
        .contains(count + " requests succeeded", "failed: queue_full " + (all - count));
  }

  /** Like a node that refuses every third transfer. */
  private String answer(ScriptedServer.Request request) {
    if (request.target().startsWith("/v1/transfers")) {
      int number = transfers.incrementAndGet();
      if (number % 3 == 0) {
        return ScriptedServer.json(429, "{\"status\":429,\"code\":\"queue_full\"}");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(latencyMs(number)));
    }
    return ScriptedServer.json(200, request.body().isEmpty() ? "{}" : "[{\"result\":\"created\"}]");
  }

  /** Sets p95, p99 and the maximum far apart, so that the bounds of p99 admit neither neighbour. */
  private static int latencyMs(int number) {
    if (number == 301) {
      return 1_500;
    }
    return number % 32 == 0 ? 500 : number % 40;
  }

  /** The value at the rank, found by counting. */
  private static double percentile(Map<Integer, Long> counts, long count, int percent) {
    return counts.keySet().stream()
        .sorted()
        .flatMap(ms -> Stream.generate(() -> ms).limit(counts.get(ms)))
        .skip((long) Math.ceil(count * percent / 100.0) - 1)
        .findFirst()
        .orElseThrow();
  }
}
