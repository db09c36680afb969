package io.tallystick.gatling.ledger;

import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLException;

/** Sends the requests that prepare a run; they are not measured. */
final class LedgerClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int ATTEMPTS_MAX = 100;
  private static final long BACK_OFF_MS = 100;
  private static final int OK = 200;
  private static final int FORBIDDEN = 403;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  private final URI url;
  private final RequestSigner signer;
  private final HttpClient client;

  /**
   * @param signer signs the requests; null if the node requires no signatures
   * @param tls certificates for https; empty for those of the JDK
   */
  LedgerClient(URI url, RequestSigner signer, Optional<ClientTls> tls) {
    this.url = url;
    this.signer = signer;
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    tls.ifPresent(certificates -> builder.sslContext(certificates.context()));
    client = builder.build();
  }

  /** Waits for any response. */
  void reach() {
    send(HttpRequest.newBuilder(url.resolve("/v1/status")).timeout(TIMEOUT).GET().build());
  }

  /**
   * Posts a body and retries while the node is unavailable or the outcome is unknown. Retries with
   * the same ids are safe.
   *
   * @return the answer's text
   * @throws IllegalStateException if the node refuses it
   * @throws NoServerException if none answers
   */
  String post(String path, String contentType, byte[] body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url.resolve(path))
            .timeout(TIMEOUT)
            .header("Content-Type", contentType)
            .POST(BodyPublishers.ofByteArray(body));
    HttpResponse<String> answer = send(signed(request, path, body));
    for (int i = 1; i < ATTEMPTS_MAX && isWorthAnother(answer.statusCode()); i++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BACK_OFF_MS));
      answer = send(signed(request, path, body));
    }
    if (answer.statusCode() == FORBIDDEN) {
      throw new ForbiddenException("POST " + path + " answered 403 " + answer.body());
    }
    if (answer.statusCode() != OK) {
      throw new IllegalStateException(
          "POST " + path + " answered " + answer.statusCode() + " " + answer.body());
    }
    return answer.body();
  }

  /**
   * Reads a path once.
   *
   * @throws IllegalStateException if the node refuses it
   * @throws NoServerException if none answers
   */
  String get(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path)).timeout(TIMEOUT).GET();
    if (signer != null) {
      signer.headers("GET", path, null).forEach(request::setHeader);
    }
    HttpResponse<String> answer = send(request.build());
    if (answer.statusCode() != OK) {
      throw new IllegalStateException(
          "GET " + path + " answered " + answer.statusCode() + " " + answer.body());
    }
    return answer.body();
  }

  /** A load balancer may return any 5xx after forwarding the request. */
  private static boolean isWorthAnother(int status) {
    return status == TOO_MANY_REQUESTS || status >= SERVER_ERROR;
  }

  /** Each attempt is signed again, since signatures expire after a minute. */
  private HttpRequest signed(HttpRequest.Builder request, String path, byte[] body) {
    if (signer != null) {
      signer.headers("POST", path, body).forEach(request::setHeader);
    }
    return request.build();
  }

  private HttpResponse<String> send(HttpRequest request) {
    try {
      return client.send(request, BodyHandlers.ofString());
    } catch (SSLException e) {
      throw new NoServerException(
          "no TLS connection to "
              + url
              + ": "
              + e.getMessage()
              + ". --tls DIR takes the server's ca.crt, and tls.crt and tls.key if it requires a"
              + " client certificate.",
          e);
    } catch (IOException e) {
      throw new NoServerException(
          "no response from " + url + ". Check the address, and that the node is running.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while preparing " + url, e);
    }
  }
}
