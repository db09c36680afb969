package io.tallystick.client;

import static io.tallystick.base.ScriptedServer.SILENCE;
import static io.tallystick.base.ScriptedServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ScriptedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock stands still unless a server stalls a request. It then runs in steps. */
@Timeout(60)
@Tag("ci")
class SilentNodeTest {
  private static final String OK = json(200, "[]");
  private static final String NOT_READY = json(503, "{\"status\":503,\"code\":\"not_ready\"}");
  private static final String HALF = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n[{";
  private static final String STREAM = "HTTP/1.1 200 OK\r\n\r\n: heartbeat\n\n";
  private static final String BATCH =
      STREAM + "event: batch\ndata: {\"height\":7,\"timestamp\":1,\"hash\":\"0123456789\"}\n\n";

  private final AtomicLong nowMs = new AtomicLong();
  private final AtomicLong stepMs = new AtomicLong();

  private ApiClient client(URI... urls) {
    ClientOptions options = ClientOptions.of(List.of(urls)).answerWithin(Duration.ofDays(1));
    return options.connect(new NodeList(options.urls(), () -> nowMs.addAndGet(stepMs.get())));
  }

  private String stall(String begun, long step) {
    stepMs.set(step);
    return begun;
  }

  private static ScriptedServer node(Supplier<String> probe, Supplier<String> other)
      throws IOException {
    return new ScriptedServer(
        request ->
            switch (request.target()) {
              case NodeIdentity.PATH -> json(200, "{\"cluster_id\":\"a\",\"epoch\":1}");
              case "/health/ready" -> probe.get();
              default -> other.get();
            });
  }

  private static Delivery<JsonNode> submit(ApiClient api) {
    return api.deliver("/v1/transfers", JsonNodeFactory.instance.arrayNode());
  }

  @ParameterizedTest
  @ValueSource(strings = {SILENCE, HALF})
  void aSubmissionMovesOnWhenTheElectionHasEndedAndRemembersItsLostCopy(String begun)
      throws IOException {
    AtomicInteger probes = new AtomicInteger();
    try (ScriptedServer silent = node(() -> SILENCE, () -> stall(begun, 50));
        ScriptedServer other =
            node(() -> probes.incrementAndGet() < 3 ? NOT_READY : OK, () -> OK)) {
      assertThat(submit(client(silent.url(), other.url())).followsLoss()).isTrue();
      assertThat(other.requests().subList(0, 3)).containsOnly("GET /health/ready HTTP/1.1");
      assertThat(nowMs).hasValueLessThan(CallLimits.RESEND_AFTER_MS);
    }
  }

  @Test
  void repeatedProbesOfANodeShareOneConnection() throws IOException {
    // The server has a thread for each connection.
    List<Thread> probes = new CopyOnWriteArrayList<>();
    Supplier<String> electing =
        () -> {
          probes.add(Thread.currentThread());
          return probes.size() < 4 ? ScriptedServer.empty("503 Away") : OK;
        };
    try (ScriptedServer silent = node(() -> NOT_READY, () -> stall(SILENCE, 20));
        ScriptedServer other = node(electing, () -> OK)) {
      submit(client(silent.url(), other.url()));
      assertThat(probes.subList(0, 4)).containsOnly(probes.get(0));
    }
  }

  @Test
  void theProbesOfTheNextNodeKeepTheirConnectionWhenCallsMoveThere() throws IOException {
    List<Thread> probes = new CopyOnWriteArrayList<>();
    AtomicBoolean hasMoved = new AtomicBoolean();
    CompletableFuture<String> response = new CompletableFuture<>();
    Supplier<String> probe =
        () -> {
          probes.add(Thread.currentThread());
          if (hasMoved.get()) {
            response.complete(OK);
          }
          return ScriptedServer.empty("200 OK");
        };
    Supplier<String> slow =
        () -> {
          hasMoved.set(true);
          return response.join();
        };
    try (ScriptedServer silent = node(() -> NOT_READY, () -> stall(SILENCE, 20));
        ScriptedServer next = node(probe, slow)) {
      submit(client(silent.url(), next.url()));
      assertThat(probes).hasSizeGreaterThan(1).containsOnly(probes.get(0));
    }
  }

  @Test
  void aNodeThatIsSilentInTheHandshakeIsLeftWithoutDoubt() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ScriptedServer other = node(() -> OK, () -> OK)) {
      stepMs.set(15);
      URI url = URI.create("https://127.0.0.1:" + silent.getLocalPort());
      assertThat(submit(client(url, other.url())).followsLoss()).isFalse();
      assertThat(other.requests()).startsWith("GET /health/ready HTTP/1.1");
    }
  }

  @Test
  void aSlowRequestStaysWithAReadyNode() throws IOException {
    AtomicInteger probes = new AtomicInteger();
    CompletableFuture<String> response = new CompletableFuture<>();
    Supplier<String> probe =
        () -> {
          if (probes.incrementAndGet() == 2) {
            response.complete(OK);
          }
          return OK;
        };
    try (ScriptedServer slow = node(probe, () -> stall(SILENCE, 20) + response.join());
        ScriptedServer other = node(() -> OK, () -> OK)) {
      assertThat(submit(client(slow.url(), other.url())).followsLoss()).isFalse();
      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void aFeedLeavesANodeThatIsNotReadyWhichServesAgainOnceItIs() throws IOException {
    AtomicBoolean isBack = new AtomicBoolean();
    try (ScriptedServer first =
            node(() -> isBack.get() ? OK : NOT_READY, () -> isBack.get() ? OK : stall(STREAM, 50));
        ScriptedServer other = node(() -> OK, () -> isBack.get() ? NOT_READY : BATCH)) {
      ApiClient api = client(first.url(), other.url());
      try (BatchEvents events = new BatchEvents(api, Retries.of(20_000), "6-01234567")) {
        assertThat(events.next().height()).isEqualTo(7);
      }
      isBack.set(true);
      submit(api);
      assertThat(api.base()).isEqualTo(first.url());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"submission", "read", "feed"})
  void aForgottenConnectionIsReplacedEvenWithOneUrl(String call) throws IOException {
    boolean isFeed = call.equals("feed");
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Supplier<String> script =
        () ->
            isFirst.getAndSet(false)
                ? stall(isFeed ? STREAM : SILENCE, 500)
                : stall(isFeed ? BATCH : OK, 0);
    try (ScriptedServer server = node(() -> OK, script);
        BatchEvents events =
            new BatchEvents(client(server.url()), Retries.of(20_000), "6-01234567")) {
      switch (call) {
        case "submission" -> assertThat(submit(client(server.url())).followsLoss()).isTrue();
        case "read" -> assertThat(client(server.url()).get("/v1/ledgers")).isEmpty();
        default -> assertThat(events.next().height()).isEqualTo(7);
      }
      assertThat(server.requests()).hasSize(2);
      assertThat(nowMs).hasValueGreaterThanOrEqualTo(CallLimits.RESEND_AFTER_MS);
    }
  }
}
