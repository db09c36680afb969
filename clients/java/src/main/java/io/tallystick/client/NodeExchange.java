package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import io.tallystick.client.http.ConnectionPool;
import io.tallystick.client.http.HttpCall;
import io.tallystick.client.http.HttpCall.Phase;
import io.tallystick.client.http.ResponseHead;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Sends a request to one node, and decides what a failure proves. */
final class NodeExchange {
  private final ConnectionPool pool;
  private final CallWatch watch;
  private final URI base;
  private final boolean submits;
  private final CallLimits limits;

  /**
   * @param submits whether the request has an effect, so that its outcome matters
   */
  NodeExchange(ConnectionPool pool, CallWatch watch, URI base, boolean submits, CallLimits limits) {
    this.pool = pool;
    this.watch = watch;
    this.base = base;
    this.submits = submits;
    this.limits = limits;
  }

  /** The response, if its status is 2xx. */
  Reply send(HttpRequest request, ByteBuffer body) {
    Reply reply = exchange(request, body);
    if (reply.status() / 100 != 2) {
      throw new Problems(base, submits).of(reply);
    }
    return reply;
  }

  /** The response, whatever its status. */
  Reply exchange(HttpRequest request, ByteBuffer body) {
    return finish(begin(request, body));
  }

  /** The body of a response with status 200, which the caller must close. */
  InputStream open(HttpRequest request) {
    Begun begun = begin(request, ByteBuffer.allocate(0));
    if (begun.head.status() != 200) {
      throw new Problems(base, submits).of(finish(begun));
    }
    return begun.call;
  }

  private record Begun(HttpCall call, ResponseHead head) {}

  private Begun begin(HttpRequest request, ByteBuffer body) {
    for (HttpCall call = call(false); ; call = call(true)) {
      try {
        watch.add(call, limits);
        return new Begun(call, call.send(request, body));
      } catch (IOException e) {
        call.close();
        // The server may have closed the idle connection just as the request was sent.
        boolean mayBeStale =
            call.isReused() && !(e instanceof Silence || e instanceof HttpTimeoutException);
        if (!mayBeStale || !request.method().equals("GET")) {
          throw failed(e, call.phase());
        }
      }
    }
  }

  private HttpCall call(boolean onNewConnection) {
    try {
      return onNewConnection ? pool.callOnNewConnection(base) : pool.call(base);
    } catch (IOException e) {
      throw failed(e, Phase.CONNECTING);
    }
  }

  private Reply finish(Begun begun) {
    try (HttpCall body = begun.call) {
      return new Reply(begun.head.status(), begun.head.headers(), body.readAllBytes());
    } catch (IOException e) {
      throw failed(e, Phase.BODY);
    }
  }

  private TallystickException failed(IOException cause, Phase phase) {
    boolean isSent = phase != Phase.CONNECTING;
    if (Thread.currentThread().isInterrupted()) {
      return broken(new InterruptedException(), submits && isSent);
    }
    if (!isSent && (cause instanceof ConnectException || cause instanceof HttpTimeoutException)) {
      return ClientError.UNREACHABLE.error("No server answers at " + base + ".", cause);
    }
    Optional<String> refusal = TlsFailures.refusal(cause);
    if (refusal.isPresent()) {
      return ClientError.TLS_NOT_TRUSTED.error(
          "No TLS connection to " + base + ": " + refusal.get(), cause);
    }
    return broken(cause, submits && isSent);
  }

  private TallystickException broken(Exception cause, boolean mayHaveEntered) {
    String what =
        cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return mayHaveEntered
        ? Outcomes.unknown(
            "The connection to " + base + " broke before the answer came: " + what + ".", cause)
        : ClientError.CONNECTION_BROKEN.error(
            "The connection to " + base + " broke: " + what + ".", cause);
  }
}
