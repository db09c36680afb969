package io.tallystick.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.ScriptedServer;
import io.tallystick.client.http.HttpCall.Phase;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins with one call in progress, and two whose handshakes do not end. */
@Timeout(30)
class ConnectionQueueTest {
  private final AtomicLong nowMs = new AtomicLong();
  private final ConnectionPool pool = new ConnectionPool(Optional.empty(), nowMs::get);
  private ScriptedServer server;
  private HttpCall inProgress;

  private record Waiting(HttpCall call, Thread thread, FutureTask<Integer> status) {}

  @BeforeEach
  void takeBothTurns() throws IOException {
    server = new ScriptedServer(ScriptedServer.empty("200 OK"));
    inProgress = pool.call(server.url());
    send(inProgress);
    for (int handshake = 0; handshake < 2; handshake++) {
      CompletableFuture<Optional<Connection>> turn = new CompletableFuture<>();
      pool.enqueue(server.url(), turn);
      assertThat(turn).isCompletedWithValue(Optional.empty());
    }
  }

  @AfterEach
  void close() {
    pool.close();
    server.close();
  }

  private int send(HttpCall call) throws IOException {
    return call.send(HttpRequest.newBuilder(server.url()).build(), ByteBuffer.allocate(0)).status();
  }

  private Waiting startCall() throws IOException {
    HttpCall call = pool.call(server.url());
    FutureTask<Integer> status = new FutureTask<>(() -> send(call));
    Thread thread = new Thread(status);
    thread.start();
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return new Waiting(call, thread, status);
  }

  @Test
  void waitingCallsTakeOverAFreeConnectionInTheirOrder() throws Exception {
    Waiting first = startCall();
    Waiting second = startCall();

    inProgress.readAllBytes();
    assertThat(first.status.get()).isEqualTo(200);
    assertThat(first.call.isReused()).isTrue();
    assertThat(second.call.phase()).isEqualTo(Phase.CONNECTING);

    first.call.readAllBytes();
    assertThat(second.status.get()).isEqualTo(200);
    assertThat(second.call.isReused()).isTrue();
  }

  @Test
  void waitingCallsConnectOnceAHandshakeHasEnded() throws Exception {
    Waiting first = startCall();
    Waiting second = startCall();

    pool.endConnecting(server.url());

    assertThat(first.status.get()).isEqualTo(200);
    assertThat(second.status.get()).isEqualTo(200);
    assertThat(second.call.isReused()).isFalse();
  }

  @Test
  void aWaitingCallIsQuietAndCanBeAbortedBeforeItSendsAnything() throws Exception {
    Waiting aborted = startCall();
    Waiting next = startCall();
    nowMs.set(1_000);
    assertThat(aborted.call.quietMs()).isEqualTo(1_000);

    IOException reason = new IOException("the node is silent");
    aborted.call.abort(reason);
    inProgress.readAllBytes();

    assertThatThrownBy(aborted.status::get).cause().isSameAs(reason);
    assertThat(aborted.call.phase()).isEqualTo(Phase.CONNECTING);
    assertThat(next.status.get()).isEqualTo(200);
    assertThat(server.requests()).hasSize(2);
  }

  @Test
  void anInterruptedCallLeavesItsTurnToTheNext() throws Exception {
    Waiting interrupted = startCall();
    Waiting next = startCall();

    interrupted.thread.interrupt();
    assertThatThrownBy(interrupted.status::get)
        .hasCauseInstanceOf(ClosedByInterruptException.class);
    pool.endConnecting(server.url());

    assertThat(next.status.get()).isEqualTo(200);
  }
}
