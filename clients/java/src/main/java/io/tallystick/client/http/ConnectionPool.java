package io.tallystick.client.http;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/** Idle connections, at most as many as there were concurrent calls. Thread-safe. */
public final class ConnectionPool {
  /** Half of the 30 s after which a strict firewall forgets an idle connection. */
  private static final long IDLE_MS_MAX = 15_000;

  private static final long SWEEP_MS = 5_000;

  private record Idle(Connection connection, long sinceMs) {}

  private final Optional<SSLContext> tls;
  private final LongSupplier clockMs;

  // Guarded by this. The most recently used connection is the last.
  private final Map<URI, Deque<Idle>> idle = new HashMap<>();
  private final Map<URI, ConnectionQueue> queues = new HashMap<>();
  private boolean isSweeping;
  private boolean isClosed;

  /**
   * @param tls empty for the JDK's defaults
   * @param clockMs a monotonic clock
   */
  public ConnectionPool(Optional<SSLContext> tls, LongSupplier clockMs) {
    this.tls = tls;
    this.clockMs = clockMs;
  }

  /** Prepares a call on an idle connection, or else as {@link #callOnNewConnection}. */
  public HttpCall call(URI server) throws IOException {
    for (Idle next = take(server); next != null; next = take(server)) {
      if (!isExpired(next) && next.connection.isReusable()) {
        return new HttpCall(this, server, next.connection);
      }
      next.connection.socket().close();
    }
    return callOnNewConnection(server);
  }

  /** A call that must wait for its turn to connect may get the connection of one that ends. */
  public HttpCall callOnNewConnection(URI server) throws IOException {
    return new HttpCall(this, server, new Connection(new TcpWire(clockMs)));
  }

  /** Closes the idle connections to these servers. The pool remains usable. */
  public synchronized void clear(Predicate<URI> servers) {
    for (URI server : idle.keySet().stream().filter(servers).toList()) {
      idle.remove(server).forEach(one -> one.connection.socket().close());
    }
  }

  /** Closes the idle connections, and from now on each connection after its call. */
  public synchronized void close() {
    isClosed = true;
    clear(server -> true);
  }

  Optional<SSLContext> tls() {
    return tls;
  }

  long nowMs() {
    return clockMs.getAsLong();
  }

  /** See {@link ConnectionQueue#add}. */
  synchronized void enqueue(URI server, CompletableFuture<Optional<Connection>> turn) {
    queues.computeIfAbsent(server, first -> new ConnectionQueue()).add(turn);
    queues.values().removeIf(ConnectionQueue::isEmpty);
  }

  synchronized void endConnecting(URI server) {
    queues.get(server).endConnecting();
    queues.values().removeIf(ConnectionQueue::isEmpty);
  }

  synchronized void release(URI server, Connection connection) {
    ConnectionQueue queue = queues.get(server);
    if (queue != null && connection.isReusable() && queue.handOver(connection)) {
      return;
    }
    if (isClosed) {
      connection.socket().close();
      return;
    }
    idle.computeIfAbsent(server, first -> new ArrayDeque<>())
        .addLast(new Idle(connection, clockMs.getAsLong()));
    if (!isSweeping) {
      sweep();
    }
  }

  private synchronized Idle take(URI server) {
    return idle.containsKey(server) ? idle.get(server).pollLast() : null;
  }

  private boolean isExpired(Idle one) {
    return clockMs.getAsLong() - one.sinceMs >= IDLE_MS_MAX;
  }

  /** Repeats until the pool is empty, so a client that is never closed leaves no socket open. */
  private synchronized void sweep() {
    for (Deque<Idle> queue : idle.values()) {
      while (!queue.isEmpty() && isExpired(queue.getFirst())) {
        queue.removeFirst().connection.socket().close();
      }
    }
    idle.values().removeIf(Deque::isEmpty);
    isSweeping = !idle.isEmpty();
    if (isSweeping) {
      CompletableFuture.delayedExecutor(SWEEP_MS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(this::sweep);
    }
  }
}
