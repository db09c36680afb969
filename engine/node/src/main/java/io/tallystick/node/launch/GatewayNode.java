package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.cluster.lanes.LaneWork;
import io.tallystick.cluster.lanes.Lanes;
import io.tallystick.cluster.membership.ClusterMembers;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.PeerTls;
import io.tallystick.node.RunningNode;
import io.tallystick.node.cluster.NodeForwarding;
import io.tallystick.node.directory.ClusterDirectory;
import io.tallystick.node.directory.DirectorySettings;
import io.tallystick.node.directory.NodeCard;
import io.tallystick.node.gateway.Gateway;
import io.tallystick.node.gateway.ServedEdge;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.storage.lifecycle.StartProgress;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node without a replica that is part of the cluster: remoting and HTTP, with nothing on disk.
 */
final class GatewayNode {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayNode.class);

  private GatewayNode() {}

  /** Starts the node; if a part fails, stops those already started. */
  static RunningNode start(
      NodeOptions options,
      NodeConfiguration configuration,
      StartProgress progress,
      MeterBinder warmUp) {
    return EdgeNode.start(node -> run(node, options, configuration, progress, warmUp));
  }

  private static void run(
      EdgeNode node,
      NodeOptions options,
      NodeConfiguration configuration,
      StartProgress progress,
      MeterBinder warmUp) {
    NodeSettings settings = configuration.settings();
    NodeOptions.Place place = options.place();
    ActorSystem<Void> system = NodeSystem.start(place, configuration);
    node.stopLater("actor system", () -> NodeSystem.stop(system));
    PeerDirectory peers = new PeerDirectory(system.name());
    place.peers().addresses().forEach((number, at) -> peers.put(number, at.toString()));
    ClusterDirectory directory =
        ClusterDirectory.start(
            system,
            DirectorySettings.defaults(settings.group().name()),
            () -> card(place.node(), node.url()),
            () -> Set.copyOf(peers.all().values()));
    node.stopLater("directory", directory);
    ClusterMembers probed =
        () ->
            Stream.concat(peers.all().values().stream(), directory.addresses().stream())
                .collect(Collectors.toSet());
    node.stopLater(
        "lanes",
        new Lanes(
            system,
            settings.group().name(),
            settings.log().electionTimeoutMaxMs(),
            probed,
            peer -> LaneWork.UNKNOWN));
    NodeHttp http = new NodeHttp(options, settings);
    ApiSettings api = http.settings();
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    warmUp.bindTo(registry);
    ServedEdge gateway =
        NodeHttp.opened(
            Gateway.start(
                system,
                place.node(),
                NodeForwarding.of(system, settings),
                api,
                directory,
                new ReplicaClient(system.classicSystem(), api, false, peerTls(settings)),
                registry),
            "the HTTP port");
    node.serve(system, http, gateway, registry);
    progress.step("looking for the leader");
    awaitLeader(node, directory, settings.gateway().startWaitMs());
  }

  /** TLS for connections to ledger nodes that use HTTPS. */
  static Optional<BiFunction<String, Integer, SSLEngine>> peerTls(NodeSettings settings) {
    return settings.gateway().ca().map(ca -> new PeerTls(ca, settings.http().tls()));
  }

  /** Announced before the HTTP port opens, so that the replicas respond; the URL follows later. */
  private static NodeCard card(int number, URI here) {
    return new NodeCard(number, NodeCard.Role.GATEWAY, 0, 0, here == null ? "" : here.toString());
  }

  private static void awaitLeader(EdgeNode node, ClusterDirectory directory, long waitMs) {
    if (!node.cameTrue(() -> directory.leader().isPresent(), waitMs)) {
      LOG.warn(
          "no leader found within {} ms; requests are refused until there is one. Check that the"
              + " nodes in --peers respond and can reach --remoting and, with TLS, that both"
              + " sides' certificates have the same CA. Ledger nodes that require signed requests"
              + " do not accept gateways over remoting: use --ledger-url instead of --peers",
          waitMs);
    }
  }
}
