package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.KeptPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RestartPortsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private HealthServer serve(KeptPort port) {
    return HealthServer.start(port, "127.0.0.1", 0, Optional::empty, registry)
        .toCompletableFuture()
        .join();
  }

  private HttpResponse<String> post(HealthServer at, String path) throws Exception {
    URI url = URI.create("http://127.0.0.1:" + at.address().getPort() + path);
    return client.send(
        HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofString("[]")).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void noProbeFailsWhileOneServerReplacesAnother() throws Exception {
    KeptPort port = RestartPorts.health(registry);
    HealthServer first = serve(port);
    assertThat(post(first, "/health/live").statusCode()).isEqualTo(200);
    CompletableFuture<Void> restarts =
        CompletableFuture.runAsync(
            () -> {
              first.stop().toCompletableFuture().join();
              for (int restart = 0; restart < 50; restart++) {
                serve(port).stop().toCompletableFuture().join();
              }
            });
    do {
      assertThat(post(first, "/health/live").statusCode()).isEqualTo(200);
    } while (!restarts.isDone());
    restarts.thenCompose(done -> port.close()).join();
  }

  @Test
  void betweenTwoServersANodeIsLiveButNotReady() throws Exception {
    KeptPort port = RestartPorts.health(registry);
    HealthServer first = serve(port);
    assertThat(post(first, "/health/ready").statusCode()).isEqualTo(200);

    first.stop().toCompletableFuture().join();
    assertThat(post(first, "/health/live").statusCode()).isEqualTo(200);
    assertThat(post(first, "/health/ready").statusCode()).isEqualTo(503);

    HealthServer second = serve(port);
    assertThat(post(first, "/health/ready").statusCode()).isEqualTo(200);

    second.stop().thenCompose(stopped -> port.close()).toCompletableFuture().join();
    assertThatThrownBy(() -> post(first, "/health/live")).isInstanceOf(IOException.class);
  }

  @Test
  void betweenTwoServersATransferIsRefusedWithATimeToRetry() throws Exception {
    KeptPort port = RestartPorts.api(ApiSettings.development(0).binding());
    HealthServer server = serve(port);
    server.stop().toCompletableFuture().join();

    HttpResponse<String> refused = post(server, "/v1/transfers");
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.headers().firstValue("Retry-After")).hasValue("1");
    assertThat(post(server, "/health/live").statusCode()).isEqualTo(200);
    port.close().toCompletableFuture().join();
  }
}
