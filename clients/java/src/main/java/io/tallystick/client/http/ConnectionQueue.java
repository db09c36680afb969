package io.tallystick.client.http;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The calls that wait for a connection to one server, oldest first. When a node fails, all its
 * calls move at once. A TLS handshake for each would occupy the next node for seconds, so only a
 * few connect at a time, and the others take over connections as these become free. Not
 * thread-safe, but any thread may fail a turn.
 */
final class ConnectionQueue {
  /** With two, one lost packet does not hold up every call. */
  private static final int CONNECTING_MAX = 2;

  private final Queue<CompletableFuture<Optional<Connection>>> turns = new ArrayDeque<>();
  private int connecting;

  /**
   * @param turn is completed with an open connection, or with none if the call is to open its own
   *     and then report {@link #endConnecting}
   */
  void add(CompletableFuture<Optional<Connection>> turn) {
    turns.add(turn);
    admit();
  }

  void endConnecting() {
    connecting--;
    admit();
  }

  /** Returns false if no call waits. */
  boolean handOver(Connection free) {
    return completeOldest(Optional.of(free));
  }

  /** No call waits while none connects. */
  boolean isEmpty() {
    return connecting == 0;
  }

  private void admit() {
    while (connecting < CONNECTING_MAX && completeOldest(Optional.empty())) {
      connecting++;
    }
  }

  private boolean completeOldest(Optional<Connection> connection) {
    while (!turns.isEmpty()) {
      if (turns.remove().complete(connection)) {
        return true;
      }
    }
    return false;
  }
}
