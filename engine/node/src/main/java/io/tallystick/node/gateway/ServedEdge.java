package io.tallystick.node.gateway;

import io.tallystick.settlement.NodeState;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The running HTTP server of a node without a replica.
 *
 * @param stopping stops the server together with the node's services
 */
public record ServedEdge(
    NodeState state, InetSocketAddress address, Supplier<CompletionStage<Void>> stopping) {
  /** Completes once all responses are sent and the port is closed. */
  public CompletionStage<Void> stop() {
    return stopping.get();
  }
}
