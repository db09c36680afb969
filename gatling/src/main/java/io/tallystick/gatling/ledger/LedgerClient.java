package io.tallystick.gatling.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.Retries;
import io.tallystick.client.error.ClientError;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Sends the requests that prepare a run through the Java client; they are not measured. */
final class LedgerClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long RETRY_FOR_MS = 15_000;
  private static final Set<ErrorCode> NO_CONNECTION =
      Set.of(ClientError.UNREACHABLE, ClientError.CONNECTION_BROKEN, ClientError.TLS_NOT_TRUSTED);

  private final ApiClient api;

  LedgerClient(List<URI> urls, Optional<RequestSigner> signer, Optional<ClientTls> tls) {
    api = connect(urls, signer, tls, TIMEOUT);
  }

  /** A client that repeats no request. */
  static ApiClient connect(
      List<URI> urls, Optional<RequestSigner> signer, Optional<ClientTls> tls, Duration timeout) {
    ClientOptions options = ClientOptions.of(urls).answerWithin(timeout).retryFor(Duration.ZERO);
    if (tls.isPresent()) {
      options = options.over(tls.get().context());
    }
    if (signer.isPresent()) {
      options =
          options.signedThrough(
              (method, target, body) -> signer.get().headers(method, target, body.orElse(null)));
    }
    return io.tallystick.client.LedgerClient.connect(options).api();
  }

  /** Waits for any response. */
  void reach() {
    try {
      api.get("/v1/status");
    } catch (TallystickException failure) {
      if (isNoConnection(failure)) {
        throw noServer(failure);
      }
    }
  }

  /**
   * Posts a body, and retries while the ledger is unavailable or the outcome is unknown. Retries
   * with the same ids are safe.
   *
   * @throws IllegalStateException if the node refuses it, caused by the client's exception
   * @throws NoServerException if none answers
   */
  JsonNode post(String path, JsonNode body) {
    return send("POST " + path, () -> api.post(path, body));
  }

  /** Reads a path, with the same retries and exceptions. */
  JsonNode get(String path) {
    return send("GET " + path, () -> api.get(path));
  }

  /** Whether a request failed because its key lacks a role. */
  static boolean isForbidden(IllegalStateException refusal) {
    return refusal.getCause() instanceof TallystickException cause
        && cause.kind() == ErrorKind.FORBIDDEN;
  }

  private static JsonNode send(String request, Supplier<JsonNode> attempt) {
    try {
      return Retries.of(RETRY_FOR_MS).run(attempt);
    } catch (TallystickException failure) {
      if (isNoConnection(failure) || failure.kind() == ErrorKind.OUTCOME_UNKNOWN) {
        throw noServer(failure);
      }
      throw new IllegalStateException(
          request + " failed (" + failure.code() + "): " + failure.getMessage(), failure);
    }
  }

  private static boolean isNoConnection(TallystickException failure) {
    return failure.isAnyOf(NO_CONNECTION) || failure.getCause() instanceof IOException;
  }

  private static NoServerException noServer(TallystickException failure) {
    String remedy =
        failure.is(ClientError.UNREACHABLE) || !failure.getMessage().contains("https:")
            ? "Check the address, and that the node is running."
            : "--tls DIR takes the server's ca.crt, and tls.crt and tls.key if it requires a client"
                + " certificate.";
    return new NoServerException(
        failure.getMessage().replaceAll("\\.?$", "") + ". " + remedy, failure);
  }
}
