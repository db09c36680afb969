package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends a request to one node, and decides what a failure proves.
 *
 * @param submits whether the request has an effect, so that its outcome matters
 */
record NodeExchange(TimedExchange exchange, URI base, boolean submits) {
  /** The response, if its status is 2xx. */
  HttpResponse<byte[]> send(HttpRequest request) {
    HttpResponse<byte[]> response = send(request, BodyHandlers.ofByteArray());
    if (response.statusCode() / 100 != 2) {
      throw new Problems(base, submits).of(response, response.body());
    }
    return response;
  }

  /** The body of a response with status 200, without a deadline. */
  InputStream open(HttpRequest request) {
    HttpResponse<InputStream> response = send(request, BodyHandlers.ofInputStream());
    if (response.statusCode() == 200) {
      return response.body();
    }
    try (InputStream problem = response.body()) {
      throw new Problems(base, submits).of(response, problem.readAllBytes());
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) {
    try {
      return exchange.send(request, body);
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE, "unreachable", "No server answers at " + base + ".", e);
    } catch (IOException e) {
      throw failed(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw broken(e, submits);
    }
  }

  private TallystickException failed(IOException cause) {
    Optional<String> refusal = TlsFailures.refusal(cause);
    if (refusal.isPresent()) {
      return TallystickException.of(
          ErrorKind.UNAVAILABLE,
          TlsFailures.NOT_TRUSTED,
          "No TLS connection to " + base + ": " + refusal.get(),
          cause);
    }
    // No request is sent before the handshake has ended.
    return broken(cause, submits && !(cause instanceof SSLHandshakeException));
  }

  private TallystickException broken(Exception cause, boolean mayHaveEntered) {
    String what =
        cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return mayHaveEntered
        ? Outcomes.unknown(
            "The connection to " + base + " broke before the answer came: " + what + ".", cause)
        : TallystickException.of(
            ErrorKind.UNAVAILABLE,
            "connection_broken",
            "The connection to " + base + " broke: " + what + ".",
            cause);
  }
}
