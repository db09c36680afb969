package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.Restores;

/**
 * Whether the ledger was recovered, and may have forgotten transfers that it had answered. A
 * program that orders payments outside the ledger must order none while {@link #holdsPayOuts}.
 *
 * @param epoch the epoch that the last restore began; 0 if there was none
 * @param isConfirmed whether an operator has run {@code pay-out resume} since
 * @param confirmedNs when, in nanoseconds since 1970; 0 unless it is confirmed
 */
public record RestoreState(long epoch, boolean isConfirmed, long confirmedNs) {
  /** Asks a node or a gateway. */
  public static RestoreState read(ApiClient api) {
    JsonNode answer = api.get("/v1/ledgers");
    // Releases without restores do not send the field.
    long epoch = Restores.lastRestore(answer.path("epoch").asLong(0));
    for (JsonNode ledger : answer.path("ledgers")) {
      if (LedgerInfo.of(ledger).equals(confirmation(epoch))) {
        return new RestoreState(epoch, /* isConfirmed= */ true, Json.number(ledger, "timestamp"));
      }
    }
    return new RestoreState(epoch, /* isConfirmed= */ false, 0);
  }

  public boolean holdsPayOuts() {
    return epoch > 0 && !isConfirmed;
  }

  /** Confirms this restore; requires an operator. */
  public void confirm(LedgerClient client) {
    client.createLedger(confirmation(epoch));
  }

  private static LedgerInfo confirmation(long epoch) {
    return new LedgerInfo(Restores.ledgerNumber(epoch), Restores.ledgerCode(epoch), 0);
  }
}
