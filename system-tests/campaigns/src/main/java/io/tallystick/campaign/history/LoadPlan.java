package io.tallystick.campaign.history;

import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Target nodes, requests and pacing of the clients.
 *
 * @param servers one or more nodes; client N starts with the Nth and moves to the next when a node
 *     does not accept a body
 * @param open whether bodies are due on a fixed schedule, whatever the outcome of earlier ones;
 *     otherwise a client's next body is due after the response
 * @param answerMsMax response timeout; after it the outcome is unknown
 * @param backOffMsMax longest pause between two attempts
 * @param uniformRows plain transfers in every body; 0 for a mix of all kinds of requests
 * @param operator signs the requests; empty for no signatures
 */
public record LoadPlan(
    List<URI> servers,
    boolean open,
    long answerMsMax,
    long backOffMsMax,
    int uniformRows,
    Optional<RequestSigner> operator) {
  public LoadPlan {
    servers = List.copyOf(servers);
  }

  public LoadPlan signedBy(Optional<RequestSigner> signer) {
    return new LoadPlan(servers, open, answerMsMax, backOffMsMax, uniformRows, signer);
  }

  /** A single node. Clients wait for its response. */
  public static LoadPlan single(URI server) {
    return new LoadPlan(List.of(server), false, 45_000, 500, 0, Optional.empty());
  }

  /** The nodes of a group. Clients move to another node when one does not respond. */
  public static LoadPlan group(List<URI> servers) {
    return new LoadPlan(servers, true, 5_000, 500, 0, Optional.empty());
  }

  /** For measuring an outage: clients retry so often that their pauses hardly add to it. */
  public static LoadPlan failover(List<URI> servers, int rows) {
    return new LoadPlan(servers, true, 3_000, 25, rows, Optional.empty());
  }
}
