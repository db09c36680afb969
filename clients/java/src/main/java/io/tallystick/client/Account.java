package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * An account with its balances.
 *
 * @param opened the values that it was opened with; the flags are the current ones
 * @param internalId {@code 0x} and 32 hex digits, valid for every participant
 * @param balances debits and credits
 * @param timestampNs when it was opened, in nanoseconds since 1970
 * @param height the batch of the last change of the balances
 * @param name the number or UUID under which it was opened; empty if {@link #id} already shows it
 */
public record Account(
    NewAccount opened,
    String internalId,
    Balances balances,
    long timestampNs,
    long height,
    String name)
    implements JsonRecord {
  static Account of(JsonNode json) {
    Set<AccountFlag> flags = EnumSet.noneOf(AccountFlag.class);
    Json.texts(json, "flags").forEach(name -> flags.add(AccountFlag.of(name)));
    if (json.path("restricted").asBoolean()) {
      flags.add(AccountFlag.RESTRICTED);
    }
    return new Account(
        new NewAccount(
            Json.text(json, "id"),
            Json.text(json, "ledger"),
            json.path("code").asInt(),
            flags,
            Json.userData(json)),
        Json.text(json, "internal_id"),
        Balances.of(json),
        Json.number(json, "timestamp"),
        Json.number(json, "height"),
        Json.text(json, "name"));
  }

  /** Whether it accepts credits only from its owner and operators. */
  public boolean restricted() {
    return opened.flags().contains(AccountFlag.RESTRICTED);
  }

  /** Its name, or its number. */
  public String id() {
    return opened.id();
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .all(opened.toJson())
        .text("internal_id", internalId)
        .text("name", name)
        .all(balances.toJson())
        .digitsUnless(0, "timestamp", timestampNs)
        .value("height", height);
  }
}
