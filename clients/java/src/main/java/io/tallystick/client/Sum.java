package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.Map;

/**
 * The posted transfers of one group in one ledger.
 *
 * @param group a code, {@code 2026-03-01}, {@code 2026-03} or an account; empty for a whole ledger
 * @param amount minor units; may exceed 2^63
 */
public record Sum(String ledger, String group, long count, BigInteger amount)
    implements JsonRecord {
  static Sum of(JsonNode json) {
    return new Sum(
        Json.text(json, "ledger"),
        Json.text(json, "group"),
        Json.number(json, "count"),
        new BigInteger(Json.text(json, "sum")));
  }

  Sum plus(Sum other) {
    return new Sum(ledger, group, count + other.count, amount.add(other.amount));
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .text("ledger", ledger)
        .text("group", group)
        .value("count", count)
        .text("sum", amount.toString());
  }
}
