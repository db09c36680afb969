package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.ScriptedServer;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The caller's code never holds up the client, and a closed client leaves nothing behind. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientThreadsTest {
  private static final int IN_FLIGHT = 4;
  private static final String BUSY =
      ScriptedServer.answer(
          503, "application/problem+json", "{\"status\":503,\"code\":\"queue_full\"}");

  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  private static List<Transfer> payment(String id) {
    return List.of(
        Transfer.withId(id).debit("a").credit("b").amount(5).ledger("978").code(1).build());
  }

  private static String created(ScriptedServer.Request request) {
    int rows = request.body().split("\"amount\"", -1).length - 1;
    return ScriptedServer.json(
        200, Collections.nCopies(rows, "{\"result\":\"created\"}").toString());
  }

  private String createdAfterGate(ScriptedServer.Request request) {
    gate.join();
    return created(request);
  }

  private static ClientOptions options(URI url, boolean combines) {
    ClientOptions plain = ClientOptions.of(url).inFlight(IN_FLIGHT);
    return combines ? plain.combining() : plain;
  }

  @ParameterizedTest(name = "combining: {0}")
  @ValueSource(booleans = {false, true})
  void callbacksCanWaitForFurtherCalls(boolean combines) throws IOException {
    try (ScriptedServer server = new ScriptedServer(this::createdAfterGate);
        LedgerClient client = LedgerClient.connect(options(server.url(), combines))) {
      List<CompletableFuture<Submission>> fees =
          IntStream.range(0, 2 * IN_FLIGHT)
              .mapToObj(
                  n ->
                      client
                          .submitAsync(payment("pay-" + n))
                          .thenApply(paid -> client.submitAsync(payment("fee-" + n)).join()))
              .toList();
      gate.complete(null);

      assertThat(fees).map(CompletableFuture::join).allMatch(Submission::isSettled);
    }
  }

  @ParameterizedTest(name = "combining: {0}")
  @ValueSource(booleans = {false, true})
  void aRetryListenerCanWaitForAFurtherCall(boolean combines) throws IOException {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    AtomicReference<LedgerClient> own = new AtomicReference<>();
    try (ScriptedServer server =
            new ScriptedServer(
                request ->
                    request.body().contains("pay") && seen.add(request.body())
                        ? BUSY
                        : created(request));
        LedgerClient client =
            LedgerClient.connect(
                options(server.url(), combines)
                    .inFlight(1)
                    .onRetry((failure, pauseMs) -> own.get().submitAsync(payment("log")).join()))) {
      own.set(client);

      assertThat(client.submitAsync(payment("pay")).join().isSettled()).isTrue();
      assertThat(server.seen()).hasSize(3);
    }
  }

  @Test
  void aCallbackAfterTheCallersOwnTimeoutDoesNotStopTheClientsTimeouts() throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.SILENCE);
        LedgerClient client =
            LedgerClient.connect(
                ClientOptions.of(server.url())
                    .retryFor(Duration.ZERO)
                    .answerWithin(Duration.ofMillis(200)))) {
      CompletableFuture<Submission> timedOut = new CompletableFuture<>();
      CompletableFuture<Submission> repeated =
          timedOut.exceptionally(late -> client.submit(payment("pay")));
      timedOut.orTimeout(1, TimeUnit.MILLISECONDS);

      // Waiting with join could run the callback on this thread.
      await().atMost(Duration.ofSeconds(30)).until(repeated::isDone);
      assertThat(repeated)
          .failsWithin(Duration.ZERO)
          .withThrowableThat()
          .withCauseInstanceOf(TallystickException.class);
    }
  }

  @Test
  void aCallThatIsCancelledBeforeItsTurnIsNotSent() throws IOException {
    try (ScriptedServer server = new ScriptedServer(this::createdAfterGate);
        LedgerClient client = LedgerClient.connect(ClientOptions.of(server.url()).inFlight(1))) {
      CompletableFuture<Submission> first = client.submitAsync(payment("first"));
      client.submitAsync(payment("cancelled")).cancel(false);
      gate.complete(null);
      first.join();
      client.submitAsync(payment("last")).join();

      assertThat(server.seen()).hasSize(2).noneMatch(sent -> sent.body().contains("cancelled"));
    }
  }

  @ParameterizedTest(name = "combining: {0}")
  @ValueSource(booleans = {false, true})
  void closingEndsAllThreads(boolean combines) throws IOException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (ScriptedServer server = new ScriptedServer(ClientThreadsTest::created);
        LedgerClient client = LedgerClient.connect(options(server.url(), combines))) {
      IntStream.range(0, 20)
          .mapToObj(n -> client.submitAsync(payment("pay-" + n)))
          .toList()
          .forEach(CompletableFuture::join);
      assertThat(clientThreadsSince(before)).isNotEmpty();
    }

    await().atMost(Duration.ofSeconds(30)).until(() -> clientThreadsSince(before).isEmpty());
  }

  private static List<Thread> clientThreadsSince(Set<Thread> before) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && thread.getName().startsWith("ledger-"))
        .toList();
  }

  @Test
  void aCallInFlightAtTheCloseEndsAndClosesItsConnection() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      LedgerClient client =
          LedgerClient.connect(ClientOptions.of("http://127.0.0.1:" + server.getLocalPort()));
      CompletableFuture<Submission> result = client.submitAsync(payment("pay"));
      try (Socket connection = server.accept()) {
        client.close();
        String keptAlive =
            ScriptedServer.json(200, "[{\"result\":\"created\"}]")
                .replace("Connection: close\r\n", "");
        connection.getOutputStream().write(keptAlive.getBytes(StandardCharsets.UTF_8));

        assertThat(result.join().isSettled()).isTrue();
        // Shorter than the time after which the pool closes an idle connection anyway.
        connection.setSoTimeout(10_000);
        assertThat(connection.getInputStream().readAllBytes())
            .asString(StandardCharsets.UTF_8)
            .contains("pay");
      }
    }
  }
}
