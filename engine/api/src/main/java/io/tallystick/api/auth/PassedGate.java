package io.tallystick.api.auth;

import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Gate;
import io.tallystick.participant.Submitter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The gate of a gateway that forwards all requests unchanged. Before the body is read, it only
 * checks that there is a signature; the receiving node verifies it. The submitter remains unknown,
 * so endpoints that require one fail. A caller's certificate is not forwarded and does not count as
 * a credential.
 */
public final class PassedGate implements Gate {
  /** A gateway could present only its own certificate to a ledger node. */
  static final String DIRECTLY =
      "Client certificates work only with direct connections to a ledger node, not through a"
          + " gateway.";

  /** Fails with {@code signature_missing} unless the request has a signature. */
  @Override
  public void expect(ApiRequest request) {
    SignatureHeaders.requireSignature(request, DIRECTLY);
  }

  @Override
  public CompletionStage<Submitter> admit(ApiRequest request, byte[] body) {
    expect(request);
    return CompletableFuture.completedFuture(null);
  }
}
