package io.tallystick.load.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerMetricsTest {
  private static final String OLD =
      "tallystick_build_info{commit=\"\",version=\"0.6.0\"} 1.0\njvm_gc_overhead NaN\n";
  private static final String NEW =
      """
      tallystick_build_info{commit="f4d7b7e",version="0.7.0"} 1.0
      jvm_info{runtime="a } b",vendor="Acme, \\"Inc\\"",version="17.0.9+9"} 1
      tallystick_warmed_up 0.0
      """;

  private static ServerMetrics readFrom(int status, String body) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          byte[] bytes = body.getBytes(UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    try {
      URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      ClientOptions options =
          ClientOptions.of(url).onRetry((failure, pauseMs) -> fail("a reading is not retried"));
      try (LedgerClient client = LedgerClient.connect(options)) {
        return ServerMetrics.read(List.of(client.api()));
      }
    } finally {
      server.stop(0);
    }
  }

  @Test
  void theBuildIsReadFromTheMetrics() throws IOException {
    ServerBuild build = ServerBuild.of(readFrom(200, NEW));
    assertThat(build.inWords())
        .isEqualTo(
            "build 0.7.0 (f4d7b7e), Java 17.0.9+9 (Acme, \"Inc\"), started without its warm-up");
    assertThat(ServerBuild.fromJson(build.json())).isEqualTo(build);
  }

  @Test
  void whatANodeDoesNotReportIsUnknown() {
    ServerMetrics.Node old = ServerMetrics.Node.of("a", OLD);
    assertThat(ServerBuild.of(new ServerMetrics(List.of(old, old))).inWords())
        .isEqualTo("build 0.6.0, Java unknown, warm-up unknown");
    ServerBuild mixed =
        ServerBuild.of(new ServerMetrics(List.of(ServerMetrics.Node.of("b", NEW), old)));
    assertThat(mixed.build()).isEqualTo("0.6.0, 0.7.0 (f4d7b7e)");
    assertThat(mixed.warmUp()).isEqualTo("no, unknown");
    assertThat(ServerBuild.fromJson(MissingNode.getInstance()).build()).isEqualTo("unknown");
  }

  @Test
  void aRefusalNamesTheRoleThatIsRequired() throws IOException {
    ServerMetrics refused = readFrom(403, "{\"status\":403,\"code\":\"role_missing\"}");
    assertThat(StagesSection.html(Stages.between(refused, refused).json()))
        .contains("access to /metrics was refused (role_missing)", "role auditor");
  }

  @Test
  void anyOtherFailureIsReportedAndNotThrown() throws IOException {
    assertThat(readFrom(502, "Bad Gateway").nodes().get(0).problem())
        .contains("/metrics could not be read", "502");
  }
}
