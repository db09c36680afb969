package io.tallystick.node.gateway;

import akka.actor.typed.ActorSystem;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.ApiServer;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.endpoint.gateway.ProbedReplicas;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.settlement.NodeState;
import io.tallystick.settlement.Views.StatusRow;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The services of a gateway that forwards every request unchanged to ledger nodes. It has no keys
 * and is not part of the cluster. An attacker who controls it gains no more than one who controls
 * the network between a caller and a ledger node.
 */
public final class Relay {
  private Relay() {}

  /**
   * Starts HTTP and the probing of ledger nodes.
   *
   * @param number distinguishes gateways of this kind; ledger nodes may have the same numbers
   * @param group name of the ledger group, for the status
   * @param signed whether to refuse requests without a signature immediately
   * @param urls HTTP addresses of the ledger nodes
   * @param client sends requests to them; closed with the gateway
   * @return fails as {@link ApiServer#start} does
   */
  public static CompletionStage<ServedEdge> start(
      ActorSystem<?> system,
      int number,
      String group,
      boolean signed,
      ApiSettings api,
      List<URI> urls,
      ReplicaClient client,
      PrometheusMeterRegistry registry) {
    // With signatures, the receiving node verifies them, so the work should be distributed.
    ProbedReplicas replicas = ProbedReplicas.start(system.classicSystem(), client, urls, !signed);
    NodeState state = new State(new GatewayStatus("gateway-" + number, group, () -> 0), replicas);
    return ApiServer.startRelay(
            system.classicSystem(), api, signed, state, replicas.watch(), client, registry)
        .whenComplete(
            (server, failure) -> {
              if (failure != null) {
                replicas.close();
              }
            })
        .thenApply(server -> new ServedEdge(state, server.address(), () -> stop(replicas, server)));
  }

  private static CompletionStage<Void> stop(ProbedReplicas replicas, ApiServer server) {
    // The threads that probe ledger nodes end with the server.
    replicas.close();
    return server.stop();
  }

  /** The gateway's state: ready while a ledger node is. */
  private record State(GatewayStatus own, ProbedReplicas replicas) implements NodeState {
    @Override
    public StatusRow status() {
      return own.row();
    }

    @Override
    public Optional<String> notReadyBecause() {
      return replicas.anyReady()
          ? Optional.empty()
          : Optional.of("none of the gateway's ledger nodes is ready; see its log for the reason");
    }
  }
}
