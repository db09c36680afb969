package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The requests about a transfer's reversals, with the server's JSON as their results. Each names
 * its part or its attempt, since a late copy without one would take the next attempt after a
 * refusal, and pay.
 */
public final class Reversals {
  private final ApiClient api;
  private final String id;

  /**
   * @param id of the original transfer
   */
  public Reversals(ApiClient api, String id) {
    this.api = api;
    this.id = id;
  }

  /** See {@link LedgerClient#reverse(TransferId)}. */
  public JsonNode reverse() {
    JsonNode first = send(body(1));
    return isUsedUp(first) ? reverseAfter(1, first) : first;
  }

  /** See {@link LedgerClient#reverse(TransferId, PartialReversal)}. */
  public JsonNode reverse(PartialReversal part) {
    return send(body(part));
  }

  /** Goes on if a partial reversal takes the attempt, which leaves no {@code first_result}. */
  private JsonNode reverseAfter(int usedUp, JsonNode refusal) {
    int attempt = currentAttempt();
    if (attempt <= usedUp) {
      return refusal;
    }
    JsonNode next = send(body(attempt));
    return isUsedUp(next) && !next.has("first_result") ? reverseAfter(attempt, next) : next;
  }

  private static boolean isUsedUp(JsonNode response) {
    return Json.text(response, "result").equals(RowResult.ID_ALREADY_FAILED);
  }

  /** See {@link LedgerClient#reversalState(TransferId)}. */
  public JsonNode state() {
    return api.get(path("reversal"));
  }

  /** See {@link LedgerClient#reversalState(TransferId, PartialReversal)}. */
  public JsonNode state(PartialReversal part) {
    String id = ApiClient.encode(part.id().text());
    return api.get(path("reversal") + "&reversal_id=" + id + "&amount=" + part.amount());
  }

  /** See {@link LedgerClient#abandonReversal(TransferId)}. */
  public JsonNode abandon() {
    return api.deliver(path("reversal/abandon"), body(currentAttempt())).response();
  }

  /** See {@link LedgerClient#abandonReversal(TransferId, PartialReversal)}. */
  public JsonNode abandon(PartialReversal part) {
    return api.deliver(path("reversal/abandon"), body(part)).response();
  }

  private JsonNode send(ObjectNode body) {
    Delivery<JsonNode> delivery = api.deliver(path("reverse"), body);
    LateCopies.ofTransfers(
        List.of(Reversal.of(delivery.response()).result()), delivery.followsLoss());
    return delivery.response();
  }

  private int currentAttempt() {
    return state().path("attempt").asInt(1);
  }

  private static ObjectNode body(int attempt) {
    return JsonNodeFactory.instance.objectNode().put("attempt", attempt);
  }

  private static ObjectNode body(PartialReversal part) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("reversal_id", part.id().text())
        .put("amount", Long.toString(part.amount()));
  }

  /** The id travels in the query, because proxies decode a slash in a path. */
  private String path(String action) {
    return "/v1/transfers/-/" + action + "?id=" + ApiClient.encode(id);
  }
}
