package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway whose ledger node fails between receiving a request and responding to it. */
@Tag("cluster")
class LostReplicaTest {
  private static final int LOST_PAYMENTS = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * A proxy that reports itself as a ready leader, and closes each connection that sends a body.
   */
  private static final class Losing implements AutoCloseable {
    private static final byte[] LEADS =
        "{\"status\":\"ready\",\"role\":\"leader\"}".getBytes(StandardCharsets.UTF_8);

    private final HttpServer http;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final URI node;
    private final boolean takesEffect;
    final AtomicInteger lost = new AtomicInteger();

    Losing(URI node, boolean takesEffect) throws IOException {
      this.node = node;
      this.takesEffect = takesEffect;
      http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      http.setExecutor(threads);
      http.createContext("/", this::handle);
      http.start();
    }

    URI url() {
      return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(200, LEADS.length);
        exchange.getResponseBody().write(LEADS);
      } else {
        lost.incrementAndGet();
        if (takesEffect) {
          pass(exchange.getRequestURI().toString(), body);
        }
      }
      exchange.close();
    }

    private void pass(String target, byte[] body) throws IOException {
      HttpRequest request =
          HttpRequest.newBuilder(node.resolve(target))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofByteArray(body))
              .build();
      try {
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      http.stop(0);
      threads.shutdownNow();
    }
  }

  private static void settlesThrough(Path folder, boolean takesEffect) throws Exception {
    try (TestNode node = TestNode.in(folder).embed();
        Losing losing = new Losing(node.url(), takesEffect);
        TestNode gateway = TestNode.relayTo(losing.url(), node.url()).embed()) {
      assertThat(gateway.post("/v1/ledgers", "{\"code\":\"EUR\"}").statusCode()).isEqualTo(200);
      for (String account : new String[] {"a", "b"}) {
        String row = "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}".formatted(account);
        assertThat(gateway.post("/v1/accounts", row).statusCode()).isEqualTo(200);
      }
      // The gateway is ready once either node has responded to its probe, and until the proxy
      // has, every payment goes to the real node.
      int before = losing.lost.get();
      AtomicInteger payments = new AtomicInteger();
      await("payments are lost with the proxy")
          .atMost(PATIENCE)
          .pollInSameThread()
          .until(
              () -> {
                pay(gateway, "t-" + payments.incrementAndGet());
                return losing.lost.get() - before >= LOST_PAYMENTS;
              });
      assertThat(node.get("/v1/accounts/a").body())
          .contains("\"debits_posted\":\"" + 5 * payments.get() + "\"");
    }
  }

  private static void pay(TestNode gateway, String id) throws Exception {
    HttpResponse<String> paid = gateway.post("/v1/transfers", SignedBanks.transfer(id, "a", "b"));
    assertThat(paid.statusCode()).as(paid.body()).isEqualTo(200);
    assertThat(paid.body()).containsAnyOf("\"created\"", "\"exists\"");
  }

  @Test
  void whatTookEffectIsAnsweredAsARetryIs(@TempDir Path folder) throws Exception {
    settlesThrough(folder, true);
  }

  @Test
  void whatWasLostWithTheNodeSettlesByTheNext(@TempDir Path folder) throws Exception {
    settlesThrough(folder, false);
  }

  @Test
  void aRefusalOfTheRetryLeavesTheOutcomeUnknown(@TempDir Path folder) throws Exception {
    try (TestNode node = TestNode.in(folder).embed();
        Losing losing = new Losing(node.url(), false);
        TestNode gateway = TestNode.relayTo(losing.url(), node.url()).embed()) {
      await("a payment is lost with the proxy")
          .atMost(PATIENCE)
          .pollInSameThread()
          .until(
              () -> {
                int status =
                    gateway.post("/v1/transfers", SignedBanks.transfer("t", "a", "b")).statusCode();
                boolean wasLost = losing.lost.get() > 0;
                assertThat(status).isEqualTo(wasLost ? 504 : 200);
                return wasLost;
              });
    }
  }

  @Test
  void withoutAnotherNodeTheFateStaysUnknownUntilTheDeadline(@TempDir Path folder)
      throws Exception {
    try (TestNode node = TestNode.in(folder).embed();
        Losing losing = new Losing(node.url(), false);
        TestNode gateway = TestNode.relayTo(losing.url()).embed()) {
      HttpRequest request =
          HttpRequest.newBuilder(gateway.url().resolve("/v1/ledgers"))
              .header("Content-Type", "application/json")
              .header("Request-Timeout", "4000")
              .POST(HttpRequest.BodyPublishers.ofString("{\"code\":\"EUR\"}"))
              .build();
      HttpResponse<String> answer =
          HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).isEqualTo(504);
      assertThat(answer.body()).contains("outcome_unknown");
      assertThat(losing.lost.get()).isGreaterThan(1);
    }
  }
}
