package io.tallystick.cli.command.common;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.batch.BatchHeader;
import io.tallystick.client.Json;
import io.tallystick.recovery.verify.KnownBatch;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/** The newest sealed batch reported by a server. */
public final class ServerHead {
  private ServerHead() {}

  /** Empty before the first batch. */
  public static Optional<KnownBatch> of(StatusDocument status) {
    return status.sealedHeight() == 0
        ? Optional.empty()
        : Optional.of(new KnownBatch(status.sealedHeight(), status.sealedHash()));
  }

  /** Reads the ledger group from the response to {@code /v1/batches/HEIGHT}. */
  public static UUID group(JsonNode batch) {
    return BatchHeader.decode(HexFormat.of().parseHex(Json.text(batch, "header")), 0).groupId();
  }
}
