package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.ledger.HoldRoom;
import io.tallystick.program.ledger.Ops;
import java.util.Optional;

/** Reads a participant's share of the open holds from a node's status. */
final class HoldShares {
  private HoldShares() {}

  /** Empty if the server does not report it, as gateways do not. */
  static Optional<HoldRoom> read(LedgerClient client, OwnAccounts own) {
    JsonNode status = client.api().get("/v1/status");
    if (!status.has("pending_transfers_limit")) {
      return Optional.empty();
    }
    String owner = own.owner(Ops.CONTROL);
    for (JsonNode share : status.path("pending_shares")) {
      if (Json.text(share, "participant").equals(owner)) {
        return Optional.of(new HoldRoom(share.path("open").asLong(), share.path("limit").asLong()));
      }
    }
    // Operators have no share.
    return Optional.of(
        new HoldRoom(
            status.path("open_pending_transfers").asLong(),
            status.path("pending_transfers_limit").asLong()));
  }
}
