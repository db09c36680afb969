package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.RunningNode;
import io.tallystick.node.gateway.Relay;
import io.tallystick.node.gateway.ServedEdge;
import io.tallystick.storage.lifecycle.StartProgress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node without a replica or remoting: it forwards HTTP requests, with nothing on disk. */
final class RelayNode {
  private static final Logger LOG = LoggerFactory.getLogger(RelayNode.class);

  private RelayNode() {}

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
    ActorSystem<Void> system = NodeSystem.startWithoutRemoting(configuration);
    node.stopLater("actor system", () -> NodeSystem.stop(system));
    boolean signed = settings.security().signed();
    NodeHttp http = new NodeHttp(options, settings);
    ApiSettings api = http.settings();
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    warmUp.bindTo(registry);
    ServedEdge relay =
        NodeHttp.opened(
            Relay.start(
                system,
                options.place().node(),
                settings.group().name(),
                signed,
                api,
                settings.gateway().ledgerUrls(),
                new ReplicaClient(
                    system.classicSystem(), api, signed, GatewayNode.peerTls(settings)),
                registry),
            "the HTTP port");
    node.serve(system, http, relay, registry);
    progress.step("looking for a ledger node");
    awaitReady(node, relay, settings.gateway().startWaitMs());
  }

  private static void awaitReady(EdgeNode node, ServedEdge relay, long waitMs) {
    if (!node.cameTrue(() -> relay.state().notReadyBecause().isEmpty(), waitMs)) {
      LOG.warn("no ledger node was ready within {} ms; requests are refused until one is", waitMs);
    }
  }
}
