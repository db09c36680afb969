package io.tallystick.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.http.Listener;
import io.tallystick.base.TallystickException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
final class HealthServerTest {
  private final AtomicReference<String> notReady = new AtomicReference<>();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private HealthServer server;

  @BeforeEach
  void start() {

    server = at(0);
  }

  private HealthServer at(int port) {
    return HealthServer.start(
            Listener::bind, "127.0.0.1", port, () -> Optional.ofNullable(notReady.get()), registry)
        .toCompletableFuture()
        .join();
  }

  @AfterEach
  void stop() throws Exception {
    server.stop().toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  private String ask(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.address().getPort() + path);
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(20)).build(),
                HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }

  @Test
  void itTellsHealthAndMetricsAndNothingElse() throws Exception {
    assertThat(ask("/health/live")).isEqualTo("200 {\"status\":\"live\"}");
    assertThat(ask("/health/ready")).isEqualTo("200 {\"status\":\"ready\"}");
    notReady.set("no leader");
    assertThat(ask("/health/ready"))
        .isEqualTo("503 {\"status\":\"not_ready\",\"detail\":\"no leader\"}");
    assertThat(ask("/health/live")).startsWith("200");
    registry.counter("tallystick.seen").increment();
    assertThat(ask("/metrics")).startsWith("200 ").contains("tallystick_seen_total 1.0");
    for (String path : new String[] {"/v1/status", "/v1/accounts", "/"}) {
      assertThat(ask(path)).startsWith("404");
    }
  }

  @Test
  void aProbeIsAnsweredThoughIdleConnectionsTakeAllPlaces() throws Exception {
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < 80; i++) {
        idle.add(new Socket("127.0.0.1", server.address().getPort()));
      }
      assertThat(ask("/health/live")).startsWith("200");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void aProbeThatHasNoProcessorForASecondIsAnsweredStill() throws Exception {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
      probe.setSoTimeout(2_500);
      assertThatThrownBy(() -> probe.getInputStream().read())
          .as("nothing comes, and the connection stays")
          .isInstanceOf(SocketTimeoutException.class);
      probe.setSoTimeout(20_000);
      probe
          .getOutputStream()
          .write("GET /health/live HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(US_ASCII));
      String answer = new String(probe.getInputStream().readAllBytes(), US_ASCII);
      assertThat(answer).startsWith("HTTP/1.1 200 ").endsWith("{\"status\":\"live\"}");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /health/ready HTTP/1.0, 200 OK, {\"status\":\"ready\"}",
    "GET /health/ready HTTP/1.1, 200 OK, {\"status\":\"ready\"}",
    "GET /health/live?from=lb HTTP/1.1, 200 OK, {\"status\":\"live\"}",
    "GET http://node:1/health/live HTTP/1.1, 200 OK, {\"status\":\"live\"}",
    "HEAD /health/live HTTP/1.1, 200 OK, ''",
    "GET /v1/accounts HTTP/1.1, 404 Not Found, {\"status\":\"not_found\"}",
    "GET http:/metrics#://node/health/live HTTP/1.1, 400 Bad Request, ",
    "no request, 400 Bad Request, ",
  })
  void aProbeNeedNotNameTheServer(String line, String status, String body) throws Exception {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
      probe.setSoTimeout(20_000);
      probe.getOutputStream().write((line + "\r\n\r\n").getBytes(US_ASCII));
      String answer = new String(probe.getInputStream().readAllBytes(), US_ASCII);
      assertThat(answer).startsWith("HTTP/1.1 " + status).contains("Connection: close");
      if (body != null) {
        assertThat(answer.substring(answer.indexOf("\r\n\r\n") + 4)).isEqualTo(body);
      }
    }
  }

  @Test
  void aPortThatIsTakenIsToldByItsSetting() {
    assertThatThrownBy(() -> at(server.address().getPort()))
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOf(TallystickException.class)
        .hasMessageContaining("http.health-port");
  }
}
