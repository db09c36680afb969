package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.cluster.PeerProbe;
import io.tallystick.node.cluster.PeerReach;
import io.tallystick.persistence.file.NewFiles;
import io.tallystick.recovery.EpochSettings;
import io.tallystick.recovery.Ownership;
import io.tallystick.recovery.PeerAnswers;
import io.tallystick.recovery.Recovery;
import io.tallystick.recovery.Surroundings;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.VerifyProgress;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Gives a recovery the node's current settings, and a way to ask the other nodes. */
final class RecoveryLaunch {
  private RecoveryLaunch() {}

  static RecoveryReport run(
      RecoverOptions options, LongSupplier wallNanos, VerifyProgress progress) {
    NodeOptions node = options.node();
    // Here --archive names a source, which may be the archive of an ended epoch.
    Map<String, String> settings = EpochSettings.of(node).over(Map.of());
    settings.putAll(node.settings());
    NodeConfiguration configuration = NodeConfiguration.of(node.config(), settings);
    Surroundings around =
        new Surroundings(
            configuration,
            () -> peers(options.consent().place(), configuration),
            wallNanos,
            progress);
    Recovery recovery = new Recovery(options, around);
    if (options.isDrill()) {
      // Whatever appears in the sources meanwhile is the live node's.
      try (NewFiles created = NewFiles.in(node.data(), node.data())) {
        return recovery.run();
      }
    }
    return Ownership.keep(node.data(), options.from(), configuration.settings(), recovery::run);
  }

  private static PeerAnswers peers(NodeOptions.Place place, NodeConfiguration configuration) {
    if (place.isAlone()) {
      return PeerAnswers.NONE;
    }
    PeerProbe.requireOwnAddressFree(place);
    PeerReach reach = new PeerReach(NodeSystem.settings(place, configuration));
    Set<Integer> listening = PeerProbe.listening(place);
    if (listening.isEmpty()) {
      return PeerProbe.summarize(place, Map.of(), reach);
    }
    NodeSystem.requireTls(place, configuration);
    ActorSystem<Void> system = NodeSystem.start(place, configuration);
    try {
      String group = configuration.settings().group().name();
      return PeerProbe.summarize(place, PeerProbe.ask(system, place, listening, group), reach);
    } finally {
      NodeSystem.stop(system);
    }
  }
}
