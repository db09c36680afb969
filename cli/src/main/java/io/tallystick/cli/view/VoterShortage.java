package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The warning that a cluster has fewer voters than its list of peers promises. */
public final class VoterShortage {
  private VoterShortage() {}

  /**
   * @param status of {@code /v1/status}; gateways and earlier releases report no voters
   */
  public static Optional<String> in(JsonNode status) {
    int voters = status.path("voters").asInt();
    int expected = status.path("voters_expected").asInt();
    return voters < expected
        ? Optional.of(
            ("ONLY %d OF %d NODES VOTE, so fewer disks have each acknowledged transfer. Start the"
                    + " other nodes, or take them out of --peers.")
                .formatted(voters, expected))
        : Optional.empty();
  }
}
