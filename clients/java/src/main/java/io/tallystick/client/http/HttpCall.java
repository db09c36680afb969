package io.tallystick.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.net.URIAuthority;

/**
 * One request, which is never repeated, and the body of its response as a stream. It has no time
 * limit of its own: another thread observes it and may {@link #abort} it.
 */
public final class HttpCall extends BlockInput {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /** How far a call has come. */
  public enum Phase {
    /** Includes a proxy's tunnel and the TLS handshake. No byte of the request has been sent. */
    CONNECTING,
    /** The request is being written, or the response's head is awaited. */
    HEADERS,
    BODY
  }

  private final ConnectionPool pool;
  private final URI server;
  private final long createdMs;
  private final CallContext context = new CallContext(this);
  private final CompletableFuture<Void> turn = new CompletableFuture<>();

  // Only the caller's thread uses these.
  private Optional<HttpProxy> proxy = Optional.empty();
  private HttpRoute route;
  private boolean isInGate;
  private boolean hasAskedForTunnel;
  private int tunnelStatus;
  private boolean isReused;
  private InputStream body;

  // Changed under this lock, so that nothing is connected or sent after an abort.
  private HttpUriRequestBase sent;
  private volatile WatchedSocket socket;
  private volatile Phase phase = Phase.CONNECTING;
  private volatile IOException abortReason;
  private volatile boolean hasEnded;

  HttpCall(ConnectionPool pool, URI server, boolean mayReuse) {
    this.pool = pool;
    this.server = server;
    this.createdMs = pool.nowMs();
    // The library leases only a connection that was released with an equal token.
    context.setUserToken(mayReuse ? server : new Object());
  }

  /** Sends the request and waits for the response. After a failure, the caller closes the call. */
  public ResponseHead send(HttpRequest request) throws IOException {
    try {
      HttpUriRequestBase prepared = prepare(request);
      if (route.isSecure()) {
        enterGate();
      }
      synchronized (this) {
        checkNotAborted();
        sent = prepared;
      }
      ClassicHttpResponse response =
          pool.client().executeOpen(route.getTargetHost(), prepared, context);
      if (phase == Phase.CONNECTING) {
        throw new ConnectException("the proxy opened no tunnel");
      }
      HttpEntity entity = response.getEntity();
      body = entity == null ? InputStream.nullInputStream() : entity.getContent();
      phase = Phase.BODY;
      return ResponseHead.of(response);
    } catch (IOException | ExecutionException | RuntimeException failure) {
      throw reason(failure);
    } finally {
      leaveGate();
    }
  }

  private void enterGate() throws ClosedByInterruptException, ExecutionException {
    pool.gate(server).enter(turn);
    isInGate = true;
    try {
      turn.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    }
  }

  private void leaveGate() {
    if (isInGate) {
      isInGate = false;
      pool.gate(server).leave(turn);
    }
  }

  private HttpUriRequestBase prepare(HttpRequest request) {
    URI url = URI.create(request.url().toASCIIString());
    boolean isSecure = "https".equalsIgnoreCase(url.getScheme());
    int defaultPort = isSecure ? HTTPS_PORT : HTTP_PORT;
    int port = url.getPort() < 0 ? defaultPort : url.getPort();
    String name = url.getHost().replace("[", "").replace("]", "");
    HttpHost target = new HttpHost(url.getScheme(), name, port);
    HttpUriRequestBase prepared = new HttpUriRequestBase(request.method(), url);
    prepared.setAuthority(new URIAuthority(name, port == defaultPort ? -1 : port));
    request.fields().forEach(prepared::addHeader);
    if (!request.method().equals("GET")) {
      ByteBuffer content = request.content();
      int offset = content.arrayOffset() + content.position();
      prepared.setEntity(new ByteArrayEntity(content.array(), offset, content.remaining(), null));
    }
    proxy = HttpProxy.of(server);
    if (proxy.isEmpty()) {
      route = new HttpRoute(target, null, isSecure);
      return prepared;
    }
    route =
        new HttpRoute(target, null, new HttpHost(proxy.get().host(), proxy.get().port()), isSecure);
    if (!isSecure) {
      // Without a tunnel, a challenge would come only after the request has left.
      proxy
          .get()
          .authorization()
          .ifPresent(login -> prepared.setHeader(HttpHeaders.PROXY_AUTHORIZATION, login));
    }
    return prepared;
  }

  /** The library reports some aborts, interrupts and damaged responses unchecked. */
  private IOException reason(Exception failure) {
    if (abortReason != null) {
      return abortReason;
    }
    return failure instanceof IOException checked
        ? checked
        : new IOException(failure.getMessage(), failure);
  }

  HttpRoute route() {
    return route;
  }

  synchronized void connectsOn(WatchedSocket unconnected) throws IOException {
    socket = unconnected;
    hasAskedForTunnel = false;
    tunnelStatus = 0;
    if (hasEnded) {
      unconnected.close();
    }
    checkNotAborted();
  }

  void asksForTunnel() {
    hasAskedForTunnel = true;
    tunnelStatus = 0;
  }

  void tunnelAnswered(int status) {
    tunnelStatus = status;
  }

  /** The proxy's last response to CONNECT; 0 while there is none. */
  public int tunnelStatus() {
    return tunnelStatus;
  }

  /** Precedes the first byte of the request. */
  synchronized void sendsOn(Connection connection) throws IOException {
    checkNotAborted();
    socket = connection.watched();
    isReused = connection.isReused();
    context.setUserToken(server);
    phase = Phase.HEADERS;
    leaveGate();
  }

  private void checkNotAborted() throws IOException {
    if (abortReason != null) {
      throw abortReason;
    }
  }

  /** The connection returns to the pool when the end of the body is reported. */
  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    try {
      int bytes = length == 0 ? 0 : body.read(target, offset, length);
      if (bytes < 0) {
        end();
        if (route.isSecure()) {
          pool.gate(server).responded(socket.isOpen());
        }
      }
      return bytes;
    } catch (IOException | RuntimeException failure) {
      throw reason(failure);
    }
  }

  private synchronized void end() {
    hasEnded = true;
    pool.callEnded();
  }

  public URI server() {
    return server;
  }

  /** The proxy that {@link #send} has chosen. */
  public Optional<HttpProxy> proxy() {
    return proxy;
  }

  public ConnectionPool pool() {
    return pool;
  }

  public Phase phase() {
    return phase;
  }

  /** Whether the request was sent on a connection that had served an earlier call. */
  public boolean isReused() {
    return isReused;
  }

  /** Whether a proxy has accepted the connection, and was asked for a tunnel. */
  public boolean hasAskedForTunnel() {
    return hasAskedForTunnel;
  }

  public boolean hasEnded() {
    return hasEnded;
  }

  /** How long the caller has been blocked without progress; 0 while it is not waiting. */
  public long quietMs() {
    WatchedSocket watched = socket;
    return watched == null ? pool.nowMs() - createdMs : watched.quietMs();
  }

  /** Makes the caller's current or next wait fail for this reason. Any thread may call it. */
  public synchronized void abort(IOException reason) {
    if (hasEnded) {
      return;
    }
    abortReason = reason;
    // Later, the connection may already serve another call. Only the library knows that.
    if (phase == Phase.CONNECTING && socket != null) {
      socket.close();
    }
    if (sent != null) {
      sent.cancel();
    }
    turn.cancel(false);
    end();
  }

  /** Closes the connection unless it has returned to the pool. Any thread may call it. */
  @Override
  public void close() {
    if (!hasEnded) {
      abort(new AsynchronousCloseException());
    }
  }
}
