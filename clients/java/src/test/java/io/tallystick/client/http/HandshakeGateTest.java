package io.tallystick.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with two calls in their handshakes, and three that wait. */
class HandshakeGateTest {
  private final AtomicInteger idle = new AtomicInteger();
  private final HandshakeGate gate = new HandshakeGate(idle::get);
  private final List<CompletableFuture<Void>> turns =
      Stream.generate(CompletableFuture<Void>::new).limit(5).toList();

  @BeforeEach
  void enter() {
    turns.forEach(gate::enter);
    assertThat(admitted()).containsExactly(0, 1);
  }

  private List<Integer> admitted() {
    return IntStream.range(0, turns.size())
        .filter(at -> turns.get(at).isDone() && !turns.get(at).isCancelled())
        .boxed()
        .toList();
  }

  @Test
  void theOldestCallConnectsOnceAHandshakeHasEnded() {
    gate.leave(turns.get(1));
    assertThat(admitted()).containsExactly(0, 1, 2);
  }

  @Test
  void aFreeConnectionGoesToTheOldestCallAndNotToANewOne() {
    idle.set(1);
    CompletableFuture<Void> newcomer = new CompletableFuture<>();
    gate.enter(newcomer);
    gate.responded(true);
    assertThat(admitted()).containsExactly(0, 1, 2);
    assertThat(newcomer).isNotDone();

    idle.set(0);
    gate.leave(turns.get(2));
    assertThat(admitted()).containsExactly(0, 1, 2);
  }

  @Test
  void allCallsConnectToAServerWithoutKeepAlive() {
    gate.responded(false);
    assertThat(admitted()).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void aCallThatStopsWaitingNeitherTakesNorFreesATurn() {
    gate.leave(turns.get(2));
    assertThat(admitted()).containsExactly(0, 1);

    gate.leave(turns.get(0));
    assertThat(admitted()).containsExactly(0, 1, 3);
  }
}
