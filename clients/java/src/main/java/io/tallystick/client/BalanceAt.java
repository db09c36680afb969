package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * An account's balances after one of its transfers.
 *
 * @param timestampNs the transfer's time, in nanoseconds since 1970
 */
public record BalanceAt(Balances balances, long timestampNs) implements JsonRecord {
  static BalanceAt of(JsonNode json) {
    return new BalanceAt(Balances.of(json), Json.number(json, "timestamp"));
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().all(balances.toJson()).digitsUnless(0, "timestamp", timestampNs);
  }
}
