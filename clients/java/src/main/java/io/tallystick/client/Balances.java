package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * Balances of an account, in minor units.
 *
 * @param debitsPending held debits
 * @param debitsPosted settled debits
 * @param creditsPending held credits
 * @param creditsPosted settled credits
 */
public record Balances(
    long debitsPending, long debitsPosted, long creditsPending, long creditsPosted)
    implements JsonRecord {
  /** Balances of an account without transfers. */
  public static final Balances ZERO = new Balances(0, 0, 0, 0);

  static Balances of(JsonNode json) {
    return new Balances(
        Json.number(json, "debits_pending"),
        Json.number(json, "debits_posted"),
        Json.number(json, "credits_pending"),
        Json.number(json, "credits_posted"));
  }

  /** Posted credits less posted debits. */
  public long net() {
    return creditsPosted - debitsPosted;
  }

  /** Available balance of an account that must not be overdrawn: {@link #net()} less holds. */
  public long available() {
    return net() - debitsPending;
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .digits("debits_pending", debitsPending)
        .digits("debits_posted", debitsPosted)
        .digits("credits_pending", creditsPending)
        .digits("credits_posted", creditsPosted);
  }
}
