package io.tallystick.client.http;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Paces the TLS handshakes with one server. When a node fails, all its calls move at once. A
 * handshake for each would occupy both ends for seconds, so the next node would fail its probe too.
 * So only a few calls connect at a time, and the others take connections as these become free,
 * oldest first. Thread-safe.
 */
final class HandshakeGate {
  /** With two, one lost packet does not hold up every call. */
  private static final int HANDSHAKES_MAX = 2;

  private final IntSupplier idleConnections;
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();

  /** The calls that were admitted, and have no connection yet. */
  private int connecting;

  private boolean keepsAlive = true;

  HandshakeGate(IntSupplier idleConnections) {
    this.idleConnections = idleConnections;
  }

  /**
   * @param turn is completed when the call may get a connection. Any thread may cancel it.
   */
  synchronized void enter(CompletableFuture<Void> turn) {
    waiting.add(turn);
    admit();
  }

  /** The call has its connection, has failed, or has stopped waiting. */
  synchronized void leave(CompletableFuture<Void> turn) {
    boolean wasAdmitted = !turn.cancel(false);
    if (wasAdmitted) {
      connecting--;
      admit();
    }
  }

  /** A response has ended, and has left its connection open or not. */
  synchronized void responded(boolean isOpen) {
    keepsAlive = isOpen;
    admit();
  }

  private void admit() {
    while (!waiting.isEmpty() && !isFull()) {
      if (waiting.remove().complete(null)) {
        connecting++;
      }
    }
  }

  /** Without keep-alive no connection would ever become free. */
  private boolean isFull() {
    return keepsAlive
        && connecting >= HANDSHAKES_MAX
        && connecting >= HANDSHAKES_MAX + idleConnections.getAsInt();
  }
}
