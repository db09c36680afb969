package io.tallystick.api;

import io.tallystick.api.auth.SignedGate;
import io.tallystick.api.http.Gate;
import io.tallystick.participant.signature.RequestVerifier;
import io.tallystick.participant.signature.SignatureSettings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;

/** Additional parts of a server that requires signatures. */
final class SignedServer {
  private SignedServer() {}

  /** Authenticates the engine's participants. */
  static Gate gate(FakeEngine engine) {
    RequestVerifier verifier =
        new RequestVerifier(
            engine.members(),
            SignatureSettings.defaults(),
            () -> System.currentTimeMillis() * 1_000_000);
    return new SignedGate(
        verifier, () -> CompletableFuture.completedFuture(0L), ForkJoinPool.commonPool(), 64);
  }
}
