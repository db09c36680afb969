package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.util.List;

/**
 * The requests about a transfer's reversal, with the server's JSON as their results. Each names its
 * attempt, since a late copy without one would take the next attempt after a refusal, and pay.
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

  /** See {@link LedgerClient#reverse}. */
  public JsonNode reverse() {
    JsonNode first;
    try {
      first = reverse(1);
    } catch (TallystickException failure) {
      boolean followsLoss = failure.kind() == ErrorKind.OUTCOME_UNKNOWN;
      if ((followsLoss ? failure.getCause() : failure) instanceof TallystickException last
          && last.is(ProtocolError.FIELD_UNKNOWN)) {
        return followsLoss ? Outcomes.afterSubmission(() -> unnumbered(true)) : unnumbered(false);
      }
      throw failure;
    }
    return Json.text(first, "result").equals(RowResult.ID_ALREADY_FAILED)
        ? reverse(currentAttempt())
        : first;
  }

  /** See {@link LedgerClient#reversalState}. */
  public JsonNode state() {
    return api.get(path("reversal"));
  }

  /** See {@link LedgerClient#abandonReversal}. */
  public JsonNode abandon() {
    return api.deliver(path("reversal/abandon"), body(currentAttempt())).response();
  }

  private JsonNode reverse(int attempt) {
    Delivery<JsonNode> delivery = api.deliver(path("reverse"), body(attempt));
    LateCopies.ofTransfers(result(delivery), delivery.followsLoss());
    return delivery.response();
  }

  /** Releases up to 0.5.0 choose the attempt themselves. */
  private JsonNode unnumbered(boolean followsLoss) {
    Delivery<JsonNode> delivery =
        api.deliver(path("reverse"), JsonNodeFactory.instance.objectNode());
    LateCopies.ofRowsWithFreeIds(result(delivery), followsLoss || delivery.followsLoss());
    return delivery.response();
  }

  private int currentAttempt() {
    return state().path("attempt").asInt(1);
  }

  private static List<RowResult> result(Delivery<JsonNode> delivery) {
    return List.of(Reversal.of(delivery.response()).result());
  }

  private static ObjectNode body(int attempt) {
    return JsonNodeFactory.instance.objectNode().put("attempt", attempt);
  }

  /** The id travels in the query, because proxies decode a slash in a path. */
  private String path(String action) {
    return "/v1/transfers/-/" + action + "?id=" + ApiClient.encode(id);
  }
}
