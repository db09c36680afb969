package io.tallystick.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One request, which is never repeated, and the body of its response as a stream. It has no time
 * limit of its own: another thread observes it and may {@link #abort} it.
 */
public final class HttpCall extends InputStream {
  /** How far a call has come. */
  public enum Phase {
    /** Includes the wait for a turn and the TLS handshake. No byte of the request has been sent. */
    CONNECTING,
    /** The request is being written, or the response's head is awaited. */
    HEADERS,
    BODY
  }

  private final ConnectionPool pool;
  private final URI server;
  private final long createdMs;
  private final CompletableFuture<Optional<Connection>> turn = new CompletableFuture<>();

  /** Null once the call has ended, so that a late abort cannot hit the connection's next call. */
  private final AtomicReference<Connection> owned;

  private volatile Connection connection;
  private volatile boolean isReused;
  private volatile Phase phase = Phase.CONNECTING;
  private volatile IOException abortReason;
  private ResponseHead head;
  private ResponseBody body;

  HttpCall(ConnectionPool pool, URI server, Connection connection) {
    this.pool = pool;
    this.server = server;
    this.createdMs = pool.nowMs();
    this.connection = connection;
    this.isReused = connection.isOpen();
    this.owned = new AtomicReference<>(connection);
  }

  /** Sends the request's method, URL and fields with this content, and waits for the response. */
  public ResponseHead send(HttpRequest request, ByteBuffer content) throws IOException {
    try {
      if (!isReused) {
        connect();
      }
      phase = Phase.HEADERS;
      connection.write(request, content.duplicate());
      head = ResponseHead.read(connection);
      body = new ResponseBody(connection, head);
      phase = Phase.BODY;
      return head;
    } catch (IOException failure) {
      throw abortReason == null ? failure : abortReason;
    }
  }

  private void connect() throws IOException {
    pool.enqueue(server, turn);
    Optional<Connection> free = awaitTurn();
    if (free.isPresent()) {
      takeOver(free.get());
      return;
    }
    try {
      connection.open(server, pool.tls());
    } finally {
      pool.endConnecting(server);
    }
  }

  private Optional<Connection> awaitTurn() throws IOException {
    try {
      return turn.get();
    } catch (ExecutionException ended) {
      throw new AsynchronousCloseException();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      if (turn.completeExceptionally(interrupted) || turn.isCompletedExceptionally()) {
        throw new ClosedByInterruptException();
      }
      // The turn came first, and must be used up. The socket then reports the interrupt.
      return turn.join();
    }
  }

  private void takeOver(Connection free) throws IOException {
    Connection unopened = connection;
    unopened.socket().close();
    if (!owned.compareAndSet(unopened, free)) {
      free.socket().close();
      throw new AsynchronousCloseException();
    }
    connection = free;
    isReused = true;
  }

  /** The connection returns to the pool when the end of the body is reported. */
  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    try {
      int bytes = length == 0 ? 0 : body.read(target, offset, length);
      if (bytes < 0 && body.isComplete() && head.keepsAlive() && owned.getAndSet(null) != null) {
        pool.release(server, connection);
      }
      return bytes;
    } catch (IOException failure) {
      throw abortReason == null ? failure : abortReason;
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  public URI server() {
    return server;
  }

  public ConnectionPool pool() {
    return pool;
  }

  public Phase phase() {
    return phase;
  }

  /** Whether the connection has served an earlier call. */
  public boolean isReused() {
    return isReused;
  }

  public boolean hasEnded() {
    return owned.get() == null;
  }

  /** How long the caller has been blocked without progress; 0 while it is not waiting. */
  public long quietMs() {
    return isReused || turn.isDone() ? connection.socket().quietMs() : pool.nowMs() - createdMs;
  }

  /** Makes the caller's current or next wait fail for this reason. Any thread may call it. */
  public void abort(IOException reason) {
    Connection ended = owned.getAndSet(null);
    if (ended != null) {
      abortReason = reason;
      turn.completeExceptionally(reason);
      ended.socket().close();
    }
  }

  /** Closes the connection unless it has returned to the pool. Any thread may call it. */
  @Override
  public void close() {
    if (!hasEnded()) {
      abort(new AsynchronousCloseException());
    }
  }
}
