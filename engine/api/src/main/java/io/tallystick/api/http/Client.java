package io.tallystick.api.http;

import io.tallystick.participant.certificate.ClientCertificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;

/**
 * The other end of a connection. Modified only by the connection's thread; only {@link #left()} and
 * {@link #slot()} may be called by others.
 */
final class Client {
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private final ConnectionSlot slot;
  private boolean shook;
  private Optional<ClientCertificate> certificate = Optional.empty();

  Client(ConnectionSlot slot) {
    this.slot = slot;
  }

  ConnectionSlot slot() {
    return slot;
  }

  /**
   * Records a completed TLS handshake. Only the first one on a connection identifies the client.
   */
  void under(SSLSession session) {
    if (!shook) {
      shook = true;
      certificate = ClientCertificate.of(session);
    }
  }

  String scheme() {
    return shook ? "https" : "http";
  }

  /** The client's certificate; empty for plain connections, or if none was requested. */
  Optional<ClientCertificate> certificate() {
    return certificate;
  }

  /** Completes when the client can send nothing more; it may still be reading. */
  CompletableFuture<Void> left() {
    return left;
  }
}
