package io.tallystick.node.launch;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.node.RunningNode;
import io.tallystick.node.crypto.HandshakeSigner;
import io.tallystick.recovery.Drill;
import io.tallystick.recovery.EpochSettings;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.lifecycle.StartProgress;
import java.util.function.LongSupplier;

/** Chooses the settings and the kind of node that the options describe, and starts it. */
final class NodeStart {
  private final LongSupplier wallNanos;

  NodeStart(LongSupplier wallNanos) {
    this.wallNanos = wallNanos;
  }

  RunningNode start(NodeOptions options, StartProgress progress) {
    if (options.place().role() == NodeRole.LEDGER && new NodeFolder(options.data()).isDrill()) {
      progress.step(
          "the folder is a drill's: the node runs alone on loopback, without Cassandra, archive or witnesses");
      return start(Drill.confine(options), Drill.configuration(options), progress);
    }
    if (options.place().role() == NodeRole.LEDGER) {
      DataFolders.requireNoMirror(new NodeFolder(options.data()));
    }
    NodeOptions current = withEpochSettings(options, progress);
    return start(current, NodeConfiguration.of(current.config(), current.settings()), progress);
  }

  private static NodeOptions withEpochSettings(NodeOptions options, StartProgress progress) {
    if (options.place().role() == NodeRole.GATEWAY) {
      return options;
    }
    EpochSettings epochs = EpochSettings.of(options);
    epochs.files().forEach(file -> progress.step("loading the settings of a recovery: " + file));
    return options.with(epochs.over(options.settings()));
  }

  private RunningNode start(
      NodeOptions options, NodeConfiguration configuration, StartProgress progress) {
    StartChecks.ofEveryNode(options, configuration);
    NodeOptions.Place place = options.place();
    if (configuration.settings().http().tls().isPresent()) {
      HandshakeSigner.install();
    }
    if (place.role() == NodeRole.GATEWAY) {
      return gateway(options, configuration, progress);
    }
    StartChecks.ofLedgerNode(options, configuration.settings());
    MeterBinder warmUp = WarmUp.run(place, configuration, progress);
    if (!place.isAlone()) {
      return ReplicaNode.start(options, configuration, wallNanos, progress, warmUp);
    }
    return LocalNode.start(
        options,
        configuration,
        wallNanos,
        progress,
        LocalNode.Cause.PROCESS_STARTED,
        ProcessParts.SINGLE_RUN.with(warmUp));
  }

  /** A gateway with URLs of ledger nodes forwards everything and is not part of the cluster. */
  private static RunningNode gateway(
      NodeOptions options, NodeConfiguration configuration, StartProgress progress) {
    StartChecks.ofGateway(options.place(), configuration.settings());
    MeterBinder warmUp = WarmUp.run(options.place(), configuration, progress);
    return configuration.settings().gateway().ledgerUrls().isEmpty()
        ? GatewayNode.start(options, configuration, progress, warmUp)
        : RelayNode.start(options, configuration, progress, warmUp);
  }
}
