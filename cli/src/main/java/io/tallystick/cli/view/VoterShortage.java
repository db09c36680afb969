package io.tallystick.cli.view;

import io.tallystick.api.status.StatusDocument;
import java.util.Optional;

/** The warning that a cluster has fewer voters than its list of peers promises. */
public final class VoterShortage {
  private VoterShortage() {}

  /** Empty for gateways, which report no voters. */
  public static Optional<String> in(StatusDocument status) {
    if (status.voters().isEmpty() || status.votersExpected().isEmpty()) {
      return Optional.empty();
    }
    int voters = status.voters().get();
    int expected = status.votersExpected().get();
    return voters < expected
        ? Optional.of(
            ("ONLY %d OF %d NODES VOTE, so fewer disks have each acknowledged transfer. Start the"
                    + " other nodes, or take them out of --peers.")
                .formatted(voters, expected))
        : Optional.empty();
  }
}
