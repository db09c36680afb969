package io.tallystick.program.health;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.base.BuildVersion;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.cli.ServerCounts;
import io.tallystick.program.error.ProgramError;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A server's readiness and metrics. Readers need no credentials, so both consist of constant codes,
 * counts and certificates' dates: never a member, an amount or a message. Thread-safe; a read never
 * waits for the ledger.
 */
public final class ProgramHealth {
  static final Duration BETWEEN_PROBES = Duration.ofSeconds(5);

  /** Outlasts an election. A probe retries for minutes, so an outage first shows as silence. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(15);

  /** Dots become underscores. Micrometer keeps the suffix {@code info} only after a dot. */
  private static final String PREFIX = "tallystick.program.";

  private final String program;
  private final InstantSource clock;
  private final Map<String, MeterBinder> metrics = new ConcurrentSkipListMap<>();
  private final Map<String, BooleanSupplier> conditions = new ConcurrentSkipListMap<>();
  private volatile boolean isStarted;
  private volatile BooleanSupplier holdsLease = () -> true;
  private volatile Optional<Probe> lastProbe = Optional.empty();

  private record Probe(Instant ended, Optional<String> refusal) {}

  /**
   * @param program the value of the label {@code program}
   */
  public ProgramHealth(String program, ServerCounts counts, InstantSource clock) {
    this.program = program;
    this.clock = clock;
    Runtime jvm = Runtime.getRuntime();
    gauge("ready", "1 if the program is ready", () -> notReadyBecause().isEmpty() ? 1 : 0);
    gauge("tasks_failing", "tasks whose last round failed", counts::failingTasks);
    gauge("heap_bytes", "heap in use", () -> jvm.totalMemory() - jvm.freeMemory());
    gauge("heap_max_bytes", "maximum size of the heap", jvm::maxMemory);
    counter("failures_total", "failures in the log", counts::failures);
    metrics.put("alarms", to -> counts.alarms().forEach((code, one) -> addAlarm(to, code, one)));
  }

  /**
   * Adds the metric {@code tallystick_program_NAME}.
   *
   * @param value is called on any thread, and must not block
   */
  public void gauge(String name, String help, LongSupplier value) {
    metrics.put(name, to -> gaugeOf(name, help, value.getAsLong()).register(to));
  }

  /** The same for a count that only grows. */
  public void counter(String name, String help, LongSupplier count) {
    metrics.put(name, to -> addCount(to, name, help, count.getAsLong()));
  }

  /** The same for counts with the label {@code code}, whose values must be constants. */
  public void counters(String name, String help, Supplier<Map<String, Long>> byCode) {
    metrics.put(
        name, to -> byCode.get().forEach((code, n) -> addCount(to, name, help, n, "code", code)));
  }

  /**
   * Reports when one of this server's certificates expires.
   *
   * @param use the value of the label {@code use}
   * @param expiry of the certificate in use, which may be older than its file
   */
  public void certificate(String use, Supplier<Instant> expiry) {
    metrics.put("certificate " + use, to -> expiryOf(use, expiry.get()).register(to));
  }

  /** The same for a chain that is loaded once, and ends with its earliest certificate. */
  public void certificate(String use, List<X509Certificate> chain) {
    chain.stream()
        .map(one -> one.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .ifPresent(expiry -> certificate(use, () -> expiry));
  }

  /** The same for the certificates of members and venues, by their fingerprints. */
  public void peerCertificates(Supplier<Map<String, Instant>> expiries) {
    metrics.put(
        "peers",
        to ->
            expiries
                .get()
                .forEach((id, end) -> expiryOf("peer", end).tag("fingerprint", id).register(to)));
  }

  /**
   * Makes the program ready only while a condition holds.
   *
   * @param code the reason that is reported otherwise
   * @param condition is called on any thread, and must not block
   */
  public void require(ErrorCode code, BooleanSupplier condition) {
    conditions.put(code.code(), condition);
  }

  /**
   * For a program with one active server. Other programs are active whenever they are ready.
   *
   * @param condition is called on any thread, and must not block
   */
  public void activeWhile(BooleanSupplier condition) {
    holdsLease = condition;
    gauge(
        "active",
        "1 on the active server, 0 on a standby",
        () -> notActiveBecause().isEmpty() ? 1 : 0);
  }

  /** Call it once the program does its work. */
  public void started() {
    isStarted = true;
  }

  /** Makes a request to the ledger, and keeps its outcome. */
  void probe(Runnable request) {
    Optional<String> refusal = Optional.empty();
    try {
      request.run();
    } catch (RuntimeException e) {
      refusal =
          Optional.of(
              Failures.own(e) instanceof TallystickException ours
                  ? ours.code()
                  : ProgramError.INTERNAL_ERROR.code());
    }
    lastProbe = Optional.of(new Probe(clock.instant(), refusal));
  }

  /** A code; empty if the program is ready. */
  Optional<String> notReadyBecause() {
    Optional<Probe> probe = lastProbe;
    if (!isStarted || probe.isEmpty()) {
      return Optional.of("starting");
    }
    boolean isSilent = clock.instant().isAfter(probe.get().ended().plus(SILENCE_MAX));
    return isSilent
        ? Optional.of(ProgramError.LEDGER_UNAVAILABLE.code())
        : probe.get().refusal().or(this::unmetCondition);
  }

  /** A code; empty if this server does the program's work. */
  Optional<String> notActiveBecause() {
    return notReadyBecause()
        .or(() -> holdsLease.getAsBoolean() ? Optional.empty() : Optional.of("standby"));
  }

  private Optional<String> unmetCondition() {
    return conditions.keySet().stream()
        .filter(code -> !conditions.get(code).getAsBoolean())
        .findFirst();
  }

  /**
   * Prometheus's text format. Each scrape has its own registry, so a series ends with its source.
   */
  String metrics() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.config().commonTags("program", program);
    gaugeOf("info", "the build that runs", 1)
        .tag("commit", BuildVersion.commit())
        .register(registry);
    metrics.values().forEach(metric -> metric.bindTo(registry));
    return registry.scrape();
  }

  private static void addAlarm(MeterRegistry to, String code, ServerCounts.Raised raised) {
    addCount(to, "alarms_total", "alarms in the log", raised.count(), "code", code);
    String help = "when an alarm was last raised, in seconds since 1970";
    long last = raised.last().getEpochSecond();
    gaugeOf("alarm_time_seconds", help, last).tag("code", code).register(to);
  }

  private static void addCount(
      MeterRegistry to, String name, String help, double count, String... labels) {
    Counter.builder(PREFIX + name).description(help).tags(labels).register(to).increment(count);
  }

  private static Gauge.Builder<?> expiryOf(String use, Instant end) {
    String help = "when a certificate expires, in seconds since 1970";
    return gaugeOf("certificate_expiry_time_seconds", help, end.getEpochSecond()).tag("use", use);
  }

  private static Gauge.Builder<?> gaugeOf(String name, String help, long value) {
    return Gauge.builder(PREFIX + name, () -> value).description(help);
  }
}
