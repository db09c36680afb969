package io.tallystick.program.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What probes and Prometheus see of a program. */
class HealthPortTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_000));
  private final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
  private final ServerLog log =
      new ServerLog(
          new ProgramContext(discarded, discarded, options -> null, now::get, Map.of()),
          "fx",
          false);
  private final ProgramHealth health = new ProgramHealth("fx", log.counts(), now::get);

  private HealthPort open(int port, Duration deadline) {
    return new HealthPort(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), health, () -> {}, deadline);
  }

  private static String send(HealthPort port, String text) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getOutputStream().write(text.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String ask(HealthPort port, String request) throws IOException {
    String response = send(port, request + " HTTP/1.0\r\n\r\n");
    return response.split(" ", 3)[1] + " " + response.split("\r\n\r\n", 2)[1];
  }

  @Test
  void itServesHealthAndMetricsAndNothingElse() throws IOException {
    try (HealthPort port = open(0, PATIENCE)) {
      assertThat(ask(port, "GET /health/live")).isEqualTo("200 {\"status\":\"live\"}");
      assertThat(ask(port, "GET /health/ready"))
          .isEqualTo("503 {\"status\":\"not_ready\",\"detail\":\"starting\"}");
      health.started();
      health.probe(() -> {});
      assertThat(ask(port, "GET /health/ready")).isEqualTo("200 {\"status\":\"ready\"}");
      assertThat(ask(port, "HEAD /health/ready")).isEqualTo("200 ");
      assertThat(ask(port, "GET /metrics"))
          .contains("tallystick_program_ready{program=\"fx\"} 1.0\n");
      assertThat(ask(port, "GET /data/")).startsWith("404");
      assertThat(ask(port, "POST /metrics")).startsWith("405");
      assertThatThrownBy(() -> open(port.port(), PATIENCE)).hasMessageContaining("--health-port");
    }
  }

  @Test
  void aRequestThatNeverEndsLosesItsConnection() throws IOException {
    try (HealthPort port = open(0, Duration.ofSeconds(1))) {
      assertThat(send(port, "GET /met")).isEmpty();
    }
  }

  @Test
  void aProgramIsReadyOnlyWhileItsLedgerAnswers() {
    health.started();
    health.probe(() -> {});
    now.set(now.get().plus(ProgramHealth.SILENCE_MAX));
    assertThat(health.notReadyBecause()).isEmpty();
    now.set(now.get().plusSeconds(1));
    assertThat(health.notReadyBecause()).hasValue("ledger_unavailable");

    health.probe(
        () -> {
          throw TallystickException.of(ErrorKind.CONFLICT, "ledger_restored", "a private text");
        });
    assertThat(health.notReadyBecause()).hasValue("ledger_restored");
    assertThat(health.metrics()).contains("tallystick_program_ready{program=\"fx\"} 0.0\n");

    health.probe(() -> {});
    assertThat(health.notReadyBecause()).isEmpty();
  }

  @Test
  void aProgramIsReadyOnlyWhileItsConditionsHold() {
    AtomicBoolean isMounted = new AtomicBoolean();
    health.require(ProgramError.CANNOT_TAKE_OVER, isMounted::get);
    health.started();
    health.probe(() -> {});
    assertThat(health.notReadyBecause()).hasValue("cannot_take_over");
    isMounted.set(true);
    assertThat(health.notReadyBecause()).isEmpty();
  }

  @Test
  void alarmsShowByCodeWithoutMembersOrAmounts() {
    log.log("ALPHA", log.event("alarm").put("code", "bank_short").put("member", "ALPHA"));
    now.set(now.get().plusSeconds(7));
    log.log("BETA", log.event("alarm").put("code", "bank_short"));
    log.log("BETA", log.event("pay_out").put("alarm", "pay_out_refused"));
    log.log("BETA", log.event("file").put("code", "routine"));

    assertThat(health.metrics())
        .contains(
            "tallystick_program_alarms_total{code=\"bank_short\",program=\"fx\"} 2.0\n",
            "tallystick_program_alarm_time_seconds{code=\"bank_short\",program=\"fx\"} 1007.0\n",
            "tallystick_program_alarms_total{code=\"pay_out_refused\",program=\"fx\"} 1.0\n")
        .doesNotContain("ALPHA", "BETA", "routine");
  }

  @Test
  void aServerReportsOnlyTheCertificatesThatItHas(@TempDir Path folder) {
    Path tls = DevCertificates.withShortKeys().make(folder, 1, List.of()).get(0);
    List<X509Certificate> chain = PemFiles.certificates(tls.resolve("tls.crt"));
    health.certificate("fix", chain);
    health.certificate("ledger", List.of());

    assertThat(health.metrics().lines().filter(line -> line.contains("use=")))
        .containsExactly(
            "tallystick_program_certificate_expiry_time_seconds{program=\"fx\",use=\"fix\"} "
                + (double) chain.get(0).getNotAfter().toInstant().getEpochSecond());
  }

  @Test
  void aPeersCertificateShowsByItsFingerprint() {
    health.certificate("link", now::get);
    health.peerCertificates(() -> Map.of("ab12", now.get()));
    assertThat(health.metrics())
        .contains(
            "_seconds{fingerprint=\"ab12\",program=\"fx\",use=\"peer\"} 1000.0\n",
            "_seconds{program=\"fx\",use=\"link\"} 1000.0\n");

    health.peerCertificates(Map::of);
    assertThat(health.metrics()).doesNotContain("ab12");
  }

  @Test
  void namesAndTypesAreThoseOfTheManual() {
    health.counters("responses_total", "responses", () -> Map.of("00", 3L));
    assertThat(health.metrics())
        .containsPattern("\ntallystick_program_info\\{commit=\"[^\"]*\",program=\"fx\"} 1")
        .contains(
            "# TYPE tallystick_program_heap_max_bytes gauge\n",
            "# TYPE tallystick_program_failures_total counter\n",
            "tallystick_program_responses_total{code=\"00\",program=\"fx\"} 3.0\n");
  }

  @Test
  void aFailingTaskShowsUntilItSucceedsThoughItIsLoggedOnce() {
    AtomicBoolean isFull = new AtomicBoolean(true);
    Attempts task =
        Attempts.of(
            () -> {
              if (isFull.get()) {
                throw new IOException("disk full");
              }
            },
            log);
    task.run();
    task.run();
    assertThat(health.metrics())
        .contains("tasks_failing{program=\"fx\"} 1.0\n", "failures_total{program=\"fx\"} 1.0\n");

    isFull.set(false);
    task.run();
    assertThat(health.metrics()).contains("tasks_failing{program=\"fx\"} 0.0\n");
  }
}
