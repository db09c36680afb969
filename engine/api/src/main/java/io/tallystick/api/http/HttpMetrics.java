package io.tallystick.api.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records the duration of requests by route and status class, and counts errors by code. */
final class HttpMetrics {
  private static final int CLASSES = 6;
  private static final int CLASS_SIZE = 100;

  /** Upper bounds of the histogram's buckets, microseconds. */
  private static final long[] BUCKETS_MICROS = {
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    15_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    5_000_000,
    10_000_000,
    30_000_000
  };

  private final MeterRegistry registry;
  private final Map<String, Counter> problems = new ConcurrentHashMap<>();

  HttpMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** The timers of one route, by the first digit of the status, created on demand. */
  final class RouteTimers {
    private final String method;
    private final String template;
    private final Timer[] timers = new Timer[CLASSES];

    private RouteTimers(String method, String template) {
      this.method = method;
      this.template = template;
    }

    /** Method and path template. */
    String route() {
      return method + " " + template;
    }

    void record(int status, long nanos) {
      int group = Math.min(status / CLASS_SIZE, CLASSES - 1);
      Timer timer = timers[group];
      if (timer == null) {
        // Two threads may register the same timer; the registry then returns a single one.
        timer = timer(group);
        timers[group] = timer;
      }
      timer.record(nanos, java.util.concurrent.TimeUnit.NANOSECONDS);
    }

    private Timer timer(int group) {
      return Timer.builder("tallystick.http.requests")
          .description("Time from the end of a request's head to its response")
          .tag("method", method)
          .tag("path", template)
          .tag("status", group + "xx")
          .serviceLevelObjectives(Buckets.ofMicros(BUCKETS_MICROS))
          .register(registry);
    }
  }

  RouteTimers route(String method, String template) {
    return new RouteTimers(method, template);
  }

  void problem(String code) {
    problems
        .computeIfAbsent(
            code,
            key ->
                Counter.builder("tallystick.http.problems")
                    .description("Responses with a problem document")
                    .tag("code", key)
                    .register(registry))
        .increment();
  }
}
