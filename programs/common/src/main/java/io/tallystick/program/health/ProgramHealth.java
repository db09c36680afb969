package io.tallystick.program.health;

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
import java.util.function.Consumer;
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

  private final String program;
  private final InstantSource clock;
  private final Map<String, Consumer<Scrape>> metrics = new ConcurrentSkipListMap<>();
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
    metrics.put("alarms", scrape -> counts.alarms().forEach(scrape::alarm));
  }

  /**
   * Adds the metric {@code tallystick_program_NAME}.
   *
   * @param value is called on any thread, and must not block
   */
  public void gauge(String name, String help, LongSupplier value) {
    metrics.put(name, scrape -> scrape.gauge(name, help, value.getAsLong()));
  }

  /** The same for a count that only grows. */
  public void counter(String name, String help, LongSupplier count) {
    metrics.put(name, scrape -> scrape.counter(name, help, count.getAsLong()));
  }

  /** The same for counts with the label {@code code}, whose values must be constants. */
  public void counters(String name, String help, Supplier<Map<String, Long>> byCode) {
    metrics.put(
        name,
        scrape ->
            byCode.get().forEach((code, count) -> scrape.counter(name, help, count, "code", code)));
  }

  /**
   * Reports when one of this server's certificates expires.
   *
   * @param use the value of the label {@code use}
   * @param expiry of the certificate in use, which may be older than its file
   */
  public void certificate(String use, Supplier<Instant> expiry) {
    metrics.put("certificate " + use, scrape -> scrape.certificate(expiry.get(), "use", use));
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
        scrape ->
            expiries
                .get()
                .forEach(
                    (fingerprint, expiry) ->
                        scrape.certificate(expiry, "use", "peer", "fingerprint", fingerprint)));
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
    Scrape scrape = new Scrape(program);
    metrics.values().forEach(metric -> metric.accept(scrape));
    return scrape.text();
  }
}
