package io.tallystick.client.http;

import static io.tallystick.base.ScriptedServer.SILENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.ScriptedServer;
import io.tallystick.client.http.HttpCall.Phase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ConnectionPoolTest {
  private static final String OK = ScriptedServer.empty("200 OK");

  /** The first byte of a ClientHello. */
  private static final int TLS_HANDSHAKE = 22;

  private final AtomicLong nowMs = new AtomicLong();
  private final ConnectionPool pool = new ConnectionPool(Optional.empty(), nowMs::get);

  private record Waiting(HttpCall call, Thread thread, FutureTask<ResponseHead> head) {}

  @AfterEach
  void close() {
    pool.close();
  }

  private Waiting start(URI url) {
    HttpCall call = pool.call(url);
    FutureTask<ResponseHead> head = new FutureTask<>(() -> call.send(HttpRequest.get(url)));
    Thread thread = new Thread(head);
    thread.start();
    return new Waiting(call, thread, head);
  }

  private static HttpCall finished(HttpCall call) throws IOException {
    call.send(HttpRequest.get(call.server()));
    call.readAllBytes();
    return call;
  }

  private static ServerSocket listener() throws IOException {
    return new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  }

  /** The library's default limits are 5 for a server and 25 in all. */
  @Test
  void noCallWaitsForTheResponsesOfOthers() throws IOException {
    try (ServerSocket silent = listener()) {
      List<Socket> accepted = new ArrayList<>();
      for (int call = 0; call < 30; call++) {
        start(URI.create("http://127.0.0.1:" + silent.getLocalPort()));
      }
      while (accepted.size() < 30) {
        accepted.add(silent.accept());
      }
      for (Socket socket : accepted) {
        try (socket) {
          assertThat(socket.getInputStream().read()).as("the start of a request").isPositive();
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https, CONNECTING, true",
    "https, CONNECTING, false",
    "http,  HEADERS,    true",
    "http,  HEADERS,    false"
  })
  void anAbortOrInterruptEndsAWaitAndThePhaseShowsWhetherTheRequestHasLeft(
      String scheme, Phase phase, boolean interrupts) throws IOException {
    try (ServerSocket silent = listener()) {
      Waiting waiting = start(URI.create(scheme + "://127.0.0.1:" + silent.getLocalPort()));
      try (Socket accepted = silent.accept()) {
        assertThat(accepted.getInputStream().read()).isPositive();
        await().until(() -> nowMs.addAndGet(100) > 0 && waiting.call.quietMs() >= 1_000);
        IOException reason = new IOException("the node is silent");
        if (interrupts) {
          waiting.thread.interrupt();
          assertThatThrownBy(waiting.head::get).hasCauseInstanceOf(IOException.class);
        } else {
          waiting.call.abort(reason);
          assertThatThrownBy(waiting.head::get).cause().isSameAs(reason);
        }
        assertThat(waiting.call.phase()).isEqualTo(phase);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aThirdHandshakeWaitsAndAnAbortOrInterruptLeavesItsTurnToTheNext(boolean interrupts)
      throws IOException {
    try (ServerSocket silent = listener()) {
      URI url = URI.create("https://127.0.0.1:" + silent.getLocalPort());
      List<Waiting> handshakes = List.of(start(url), start(url));
      try (Socket first = silent.accept();
          Socket second = silent.accept()) {
        assertThat(List.of(first.getInputStream().read(), second.getInputStream().read()))
            .containsOnly(TLS_HANDSHAKE);
        Waiting third = start(url);
        await().until(() -> third.thread.getState() == Thread.State.WAITING);
        Waiting fourth = start(url);
        await().until(() -> fourth.thread.getState() == Thread.State.WAITING);
        nowMs.set(1_000);
        assertThat(third.call.quietMs()).isEqualTo(1_000);

        if (interrupts) {
          third.thread.interrupt();
        } else {
          third.call.close();
        }
        assertThatThrownBy(third.head::get).hasCauseInstanceOf(IOException.class);
        assertThat(third.call.phase()).isEqualTo(Phase.CONNECTING);

        handshakes.get(0).call.close();
        try (Socket next = silent.accept()) {
          assertThat(next.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
        }
      }
    }
  }

  /** In src/test/resources/hosts, the server's address is the second. */
  @Test
  void everyAddressOfANameIsTried() throws IOException {
    try (ScriptedServer server = new ScriptedServer(OK)) {
      finished(pool.call(URI.create("http://two-addresses.test:" + server.url().getPort())));
      assertThat(server.requests()).hasSize(1);
    }
  }

  @Test
  void anAbortedCallSendsNothingOnAnIdleConnection() throws IOException {
    try (ScriptedServer server = new ScriptedServer(OK)) {
      finished(pool.call(server.url()));
      HttpCall aborted = pool.call(server.url());
      aborted.close();

      assertThatThrownBy(() -> finished(aborted)).isInstanceOf(IOException.class);
      assertThat(aborted.phase()).isEqualTo(Phase.CONNECTING);
      assertThat(finished(pool.call(server.url())).isReused()).isTrue();
      assertThat(server.requests()).hasSize(2);
    }
  }

  /** Without a body, the library frees the connection before the call has ended. */
  @Test
  void aLateAbortSparesTheNextCallOfTheConnection() throws IOException {
    try (ScriptedServer server = new ScriptedServer("HTTP/1.1 204 No Content\r\n\r\n")) {
      HttpCall first = pool.call(server.url());
      first.send(HttpRequest.get(server.url()));
      first.abort(new IOException("late"));
      assertThat(finished(pool.call(server.url())).isReused()).isTrue();
    }
  }

  @Test
  void aNewConnectionCanBeRequestedAndIsReusedLikeAnyOther() throws IOException {
    try (ScriptedServer server = new ScriptedServer(OK, OK, SILENCE, OK)) {
      finished(pool.call(server.url()));
      assertThat(finished(pool.callOnNewConnection(server.url())).isReused()).isFalse();
      start(server.url());
      await().until(() -> server.requests().size() == 3);
      assertThat(finished(pool.call(server.url())).isReused()).isTrue();
      pool.clear(server.url()::equals);
      assertThat(finished(pool.call(server.url())).isReused()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "307 Moved\r\nLocation: /other",
        "503 Away\r\nRetry-After: 1",
        "401 Who\r\nWWW-Authenticate: Basic realm=\"a\"",
        "200 OK\r\nSet-Cookie: a=b"
      })
  void theLibraryNeitherRepeatsNorChangesARequest(String head) throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.empty(head))) {
      finished(pool.call(server.url()));
      finished(pool.call(server.url()));
      assertThat(server.seen()).hasSize(2);
      assertThat(server.seen().get(1).head().lines().map(line -> line.split("[: ]", -1)[0]))
          .containsExactlyInAnyOrder("GET", "Host", "Connection", "User-Agent", "");
    }
  }

  @Test
  void aRefusalIsReadAlthoughTheServerClosesWithinTheBody() throws Exception {
    try (ServerSocket server = listener();
        HttpCall call = pool.call(URI.create("http://127.0.0.1:" + server.getLocalPort()))) {
      HttpRequest large =
          new HttpRequest("POST", call.server(), Map.of(), ByteBuffer.allocate(32 << 20));
      FutureTask<ResponseHead> head = new FutureTask<>(() -> call.send(large));
      new Thread(head).start();
      try (Socket accepted = server.accept()) {
        assertThat(accepted.getInputStream().read()).isEqualTo('P');
        accepted
            .getOutputStream()
            .write(ScriptedServer.empty("413 Large").getBytes(StandardCharsets.UTF_8));
      }
      assertThat(head.get().status()).isEqualTo(413);
    }
  }
}
