package io.tallystick.campaign.history;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Java clients for the requests that are not part of a history: set-up, status, reading back. */
public final class NodeClients {
  /** Longer than any request can take: a node returns 504 long before. */
  private static final Duration RESPONSE_MAX = Duration.ofMinutes(2);

  /** A node on an overloaded machine may refuse for a while, but one that stays away must fail. */
  private static final Duration RETRY_FOR = Duration.ofSeconds(30);

  private NodeClients() {}

  /** For a node that requires no signatures. */
  public static LedgerClient of(URI node) {
    return of(node, Optional.empty());
  }

  /** The client has a single URL, so that every response is that node's. */
  public static LedgerClient of(URI node, Optional<RequestSigner> signer) {
    ClientOptions options = ClientOptions.of(node).answerWithin(RESPONSE_MAX).retryFor(RETRY_FOR);
    return LedgerClient.connect(signer.map(options::signedBy).orElse(options));
  }
}
