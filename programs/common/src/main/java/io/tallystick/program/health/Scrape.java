package io.tallystick.program.health;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.base.BuildVersion;
import io.tallystick.program.cli.ServerCounts;
import java.time.Instant;

/** One response to Prometheus. Its registry is its own, so a series ends with its source. */
final class Scrape {
  /** Micrometer keeps the suffix {@code info} only after a dot. Dots become underscores. */
  private static final String PREFIX = "tallystick.program.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  Scrape(String program) {
    registry.config().commonTags("program", program);
    gauge("info", "the build that runs", 1, "commit", BuildVersion.commit());
  }

  void gauge(String name, String help, long value, String... labels) {
    Gauge.builder(PREFIX + name, () -> value).description(help).tags(labels).register(registry);
  }

  void counter(String name, String help, long count, String... labels) {
    Counter.builder(PREFIX + name)
        .description(help)
        .tags(labels)
        .register(registry)
        .increment((double) count);
  }

  void alarm(String code, ServerCounts.Raised raised) {
    counter("alarms_total", "alarms in the log", raised.count(), "code", code);
    gauge(
        "alarm_time_seconds",
        "when an alarm was last raised, in seconds since 1970",
        raised.last().getEpochSecond(),
        "code",
        code);
  }

  void certificate(Instant expiry, String... labels) {
    gauge(
        "certificate_expiry_time_seconds",
        "when a certificate expires, in seconds since 1970",
        expiry.getEpochSecond(),
        labels);
  }

  String text() {
    return registry.scrape();
  }
}
