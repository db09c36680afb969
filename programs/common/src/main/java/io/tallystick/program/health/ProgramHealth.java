package io.tallystick.program.health;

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
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A server's readiness and metrics. Readers need no credentials, so both consist of constant codes,
 * counts and certificates' dates: never a member, an amount or a message. Thread-safe; a read never
 * waits for the ledger.
 */
public final class ProgramHealth {
  static final Duration BETWEEN_PROBES = Duration.ofSeconds(5);

  /** Outlasts an election. A probe retries for minutes, so an outage first shows as silence. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(15);

  private static final String PREFIX = "tallystick_program_";

  private final String program;
  private final ServerCounts counts;
  private final InstantSource clock;
  private final Map<String, Gauge> gauges = new ConcurrentSkipListMap<>();
  private final Map<String, Counter> counters = new ConcurrentSkipListMap<>();
  private final Map<String, BooleanSupplier> conditions = new ConcurrentSkipListMap<>();
  private final Map<String, Supplier<Instant>> certificates = new ConcurrentSkipListMap<>();
  private volatile Supplier<Map<String, Instant>> peerCertificates = Map::of;
  private volatile boolean isStarted;
  private volatile BooleanSupplier holdsLease = () -> true;
  private volatile Optional<Probe> lastProbe = Optional.empty();

  private record Gauge(String help, LongSupplier value) {}

  private record Counter(String help, Supplier<Map<String, Long>> byCode) {}

  private record Probe(Instant ended, Optional<String> refusal) {}

  /**
   * @param program the value of the label {@code program}
   */
  public ProgramHealth(String program, ServerCounts counts, InstantSource clock) {
    this.program = program;
    this.counts = counts;
    this.clock = clock;
    Runtime jvm = Runtime.getRuntime();
    gauge("ready", "1 if the program is ready", () -> notReadyBecause().isEmpty() ? 1 : 0);
    gauge("tasks_failing", "tasks whose last round failed", counts::failingTasks);
    gauge("heap_bytes", "heap in use", () -> jvm.totalMemory() - jvm.freeMemory());
    gauge("heap_max_bytes", "maximum size of the heap", jvm::maxMemory);
  }

  /**
   * Adds the metric {@code tallystick_program_NAME}.
   *
   * @param value is called on any thread, and must not block
   */
  public void gauge(String name, String help, LongSupplier value) {
    gauges.put(name, new Gauge(help, value));
  }

  /** The same for counts with the label {@code code}, whose values must be constants. */
  public void counter(String name, String help, Supplier<Map<String, Long>> byCode) {
    counters.put(name, new Counter(help, byCode));
  }

  /**
   * Reports when one of this server's certificates expires.
   *
   * @param use the value of the label {@code use}
   * @param expiry of the certificate in use, which may be older than its file
   */
  public void certificate(String use, Supplier<Instant> expiry) {
    certificates.put(use, expiry);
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
    peerCertificates = expiries;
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

  /** Prometheus's text format 0.0.4. */
  String metrics() {
    StringBuilder text = new StringBuilder();
    String commit = ",commit=\"" + BuildVersion.commit() + '"';
    append(text, "info", "the build that runs", Map.of(commit, 1L));
    gauges.forEach(
        (name, gauge) -> append(text, name, gauge.help(), Map.of("", gauge.value().getAsLong())));
    counters.forEach(
        (name, counter) ->
            append(text, name, counter.help(), labelled(counter.byCode().get(), count -> count)));
    append(text, "failures_total", "failures in the log", Map.of("", counts.failures()));
    append(
        text,
        "alarms_total",
        "alarms in the log",
        labelled(counts.alarms(), ServerCounts.Raised::count));
    append(
        text,
        "alarm_time_seconds",
        "when an alarm was last raised, in seconds since 1970",
        labelled(counts.alarms(), raised -> raised.last().getEpochSecond()));
    append(
        text,
        "certificate_expiry_time_seconds",
        "when a certificate expires, in seconds since 1970",
        expiries());
    return text.toString();
  }

  private Map<String, Long> expiries() {
    Map<String, Long> series = new TreeMap<>();
    certificates.forEach(
        (use, expiry) -> series.put(",use=\"" + use + '"', expiry.get().getEpochSecond()));
    peerCertificates
        .get()
        .forEach(
            (fingerprint, expiry) ->
                series.put(
                    ",use=\"peer\",fingerprint=\"" + fingerprint + '"', expiry.getEpochSecond()));
    return series;
  }

  private static <T> Map<String, Long> labelled(Map<String, T> byCode, ToLongFunction<T> value) {
    Map<String, Long> series = new TreeMap<>();
    byCode.forEach((code, one) -> series.put(",code=\"" + code + '"', value.applyAsLong(one)));
    return series;
  }

  /**
   * @param series values by the labels that follow {@code program}
   */
  private void append(StringBuilder text, String name, String help, Map<String, Long> series) {
    String metric = PREFIX + name;
    text.append("# HELP " + metric + ' ' + help + '\n');
    text.append("# TYPE " + metric + (name.endsWith("_total") ? " counter\n" : " gauge\n"));
    series.forEach(
        (labels, value) ->
            text.append(metric + "{program=\"" + program + '"' + labels + "} " + value + '\n'));
  }
}
