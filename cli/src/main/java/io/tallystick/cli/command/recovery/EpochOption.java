package io.tallystick.cli.command.recovery;

import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.recovery.options.EpochConsent;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options with which an operator ends a cluster's epoch. */
final class EpochOption extends CommandOptions {
  @Option(
      names = "--new-epoch",
      description =
          "End the cluster's epoch, and continue with this node alone. All nodes must be stopped. Requires --node and --peers; a single node needs none of these.")
  boolean isGiven;

  @Option(
      names = "--give-up",
      paramLabel = "N",
      split = ",",
      description =
          "With --new-epoch: the nodes whose folders are lost for good. Acknowledged transfers that only they have are lost.")
  Set<Integer> givenUp = new HashSet<>();

  EpochConsent consent(NodeOptions.Place place) {
    if (place.role() == NodeRole.GATEWAY) {
      throw usage("a gateway stores nothing; run this command on a ledger node");
    }
    if (!givenUp.isEmpty() && (!isGiven || place.isAlone())) {
      throw usage("--give-up requires --new-epoch, --node and --peers");
    }
    return new EpochConsent(place, isGiven, givenUp);
  }
}
