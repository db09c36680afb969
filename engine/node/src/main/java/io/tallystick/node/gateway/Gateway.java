package io.tallystick.node.gateway;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.ApiServer;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.cluster.forward.ForwardSettings;
import io.tallystick.cluster.forward.ForwardingIntake;
import io.tallystick.cluster.lookup.RemoteLookups;
import io.tallystick.node.directory.ClusterDirectory;
import io.tallystick.node.directory.DirectoryEntry;
import io.tallystick.node.directory.NodeCard;
import java.util.concurrent.CompletionStage;

/**
 * The services of a node without a replica that is part of the cluster. The actor system and the
 * directory belong to the caller.
 */
public final class Gateway {
  private Gateway() {}

  /**
   * Starts forwarding and HTTP.
   *
   * @param node this node's number
   * @param client sends requests to replicas over HTTP; closed with the gateway
   * @return fails as {@link ApiServer#start} does
   */
  public static CompletionStage<ServedEdge> start(
      ActorSystem<?> system,
      int node,
      ForwardSettings forward,
      ApiSettings api,
      ClusterDirectory directory,
      ReplicaClient client,
      PrometheusMeterRegistry registry) {
    KnownReplicas replicas = new KnownReplicas(directory);
    ForwardingIntake intake = ForwardingIntake.onGateway(system, forward, replicas, directory);
    RemoteLookups lookups =
        RemoteLookups.start(
            system,
            forward.group(),
            replicas,
            new GatewayStatus(Integer.toString(node), forward.group(), () -> term(directory))::row,
            intake::notReadyBecause);
    ForwardMeters.bind(registry, intake);
    Runnable close =
        () -> {
          intake.close();
          lookups.close();
        };
    return ApiServer.startGateway(
            Adapter.toClassic(system), api, intake, lookups, replicas, client, registry)
        .whenComplete(
            (server, failure) -> {
              if (failure != null) {
                close.run();
              }
            })
        .thenApply(
            server ->
                new ServedEdge(
                    lookups,
                    server.address(),
                    () -> server.stop().whenComplete((stopped, failure) -> close.run())));
  }

  private static long term(ClusterDirectory directory) {
    return directory.leader().map(DirectoryEntry::card).map(NodeCard::term).orElse(0L);
  }
}
