package io.tallystick.gatling.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.management.OperatingSystemMXBean;
import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.run.MeasuredSimulation;
import io.tallystick.load.common.ServerBuild;
import io.tallystick.load.common.ServerMetrics;
import io.tallystick.load.common.Stages;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * What the command itself observes of a run, without its warm-up: the requests that Gatling logs,
 * and the server's metrics at the start and the end. Thread-safe.
 */
final class RunWatch {
  /** One outage is enough to change it, so it is shown beside a baseline's but not judged. */
  private static final Metric LONGEST_PAUSE = new Metric("longest_pause_ms", true, false, 1);

  /**
   * What is known when the load has ended.
   *
   * @param ownCpu the utilisation of this machine, 0 to 1; negative if it is unknown
   */
  record Seen(ServerBuild server, JsonNode stages, double longestPauseMs, double ownCpu) {}

  private final List<ApiClient> nodes;
  private final boolean hasWarmUp;
  private final LoggedPause pause = new LoggedPause();
  private final PlainFigures plain = new PlainFigures();
  private CompletableFuture<ServerMetrics> before;
  private CompletableFuture<ServerMetrics> after;
  private final OperatingSystemMXBean machine =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  /** Each reading covers the time since the previous one. */
  private double ownCpu;

  private boolean isMeasuring;
  private long fromMs = Long.MAX_VALUE;
  private long toMs;

  /**
   * @param nodes a client for each node whose metrics are read; none if no node is known
   * @param hasWarmUp false for a plain simulation, all of whose scenarios are measured
   */
  RunWatch(List<ApiClient> nodes, boolean hasWarmUp) {
    this.nodes = nodes;
    this.hasWarmUp = hasWarmUp;
  }

  /** Before a warm-up too: the first reading is slow on both sides, and would disturb the run. */
  synchronized void begin() {
    before = CompletableFuture.completedFuture(ServerMetrics.read(nodes));
    ownCpu = machine.getCpuLoad();
    isMeasuring = !hasWarmUp;
  }

  synchronized void userStarts(String scenario) {
    if (!isMeasuring && isMeasured(scenario)) {
      isMeasuring = true;
      before = read();
      ownCpu = machine.getCpuLoad();
    }
  }

  synchronized void requestEnded(
      String scenario, String request, long sentMs, long doneMs, boolean succeeded) {
    if (after == null && isMeasured(scenario)) {
      fromMs = Math.min(fromMs, sentMs);
      toMs = Math.max(toMs, doneMs);
      pause.add(sentMs, doneMs, succeeded);
      plain.add(request, doneMs - sentMs, succeeded);
    }
  }

  /** Gatling logs no request after this. */
  synchronized void end() {
    after = read();
    ownCpu = machine.getCpuLoad();
  }

  private boolean isMeasured(String scenario) {
    return !hasWarmUp || !scenario.startsWith(MeasuredSimulation.WARM_UP);
  }

  /** Off Gatling's threads, which a silent node must not block. */
  private CompletableFuture<ServerMetrics> read() {
    return CompletableFuture.supplyAsync(() -> ServerMetrics.read(nodes));
  }

  synchronized boolean hasRequests() {
    return toMs > 0;
  }

  /** The figures of a simulation that has none of its own. Call after the end. */
  synchronized PlainFigures plainFigures() {
    return plain;
  }

  /** Adds the observations to a run that has ended, and returns them. */
  synchronized Seen addTo(Recording run) {
    JsonNode stages =
        nodes.isEmpty()
            ? JsonNodeFactory.instance
                .objectNode()
                .put("unavailable", "The run has no URL of a node whose /metrics it could read.")
            : Stages.between(before.join(), after.join()).json();
    Seen seen = new Seen(serverBuild(), stages, pause.longestMs(), ownCpu);
    Map<String, String> facts = new LinkedHashMap<>();
    seen.server()
        .json()
        .properties()
        .forEach(one -> facts.put(one.getKey(), one.getValue().asText()));
    facts.values().removeIf(ServerBuild.UNKNOWN::equals);
    run.server(facts).detail("stages", stages).during(fromMs, toMs);
    // Without other figures the run measured nothing, and must not become a baseline.
    if (!run.values().isEmpty()) {
      run.highest(LONGEST_PAUSE, seen.longestPauseMs());
    }
    return seen;
  }

  private ServerBuild serverBuild() {
    return ServerBuild.of(
        new ServerMetrics(
            before.join().nodes().stream().filter(node -> node.problem().isEmpty()).toList()));
  }
}
