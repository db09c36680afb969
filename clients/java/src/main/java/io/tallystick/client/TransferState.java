package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Checks;
import java.util.Map;

/**
 * What became of a submitted transfer. Pay another way only if {@link #canNeverSettle}.
 *
 * @param state {@code settled}, {@code waiting}, {@code declined}, {@code expired}, {@code
 *     refused}, {@code abandoned}, {@code conflict} (another transfer has the id) or {@code
 *     not_found}
 * @param isFinal whether no copy of the transfer can change the state
 * @param result the ledger's result, such as {@code exceeds_credits}; empty if there is none
 * @param timestampNs when it settled or its id was used up, in nanoseconds since 1970; otherwise 0
 * @param expiresAt when a waiting request expires, in RFC 3339; otherwise empty
 * @param hold of a hold that was placed: {@code open}, {@code posted}, {@code voided} or {@code
 *     expired}. Its state stays {@code settled}. Empty for other transfers, and from a server of
 *     0.6
 */
public record TransferState(
    String id,
    String state,
    boolean isFinal,
    String result,
    long timestampNs,
    String expiresAt,
    String hold)
    implements JsonRecord {
  /** Parses a row of a response. */
  public static TransferState of(JsonNode json) {
    Checks.that(json.hasNonNull("state"), "a row of the response has no state");
    return new TransferState(
        Json.text(json, "id"),
        Json.text(json, "state"),
        json.path("final").asBoolean(),
        Json.text(json, "result"),
        Json.number(json, "timestamp"),
        Json.text(json, "expires_at"),
        Json.text(json, "hold"));
  }

  /** Whether it was booked. That includes a hold that has since ended: see {@link #hold}. */
  public boolean isSettled() {
    return state.equals("settled");
  }

  /** Whether another transfer has the id. That may be the same payment with a changed value. */
  public boolean isConflict() {
    return state.equals("conflict");
  }

  /** Whether no money has moved under this id, and no copy of the transfer can move any. */
  public boolean canNeverSettle() {
    return isFinal && !isSettled() && !isConflict();
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .text("id", id)
        .text("state", state)
        .value("final", isFinal)
        .text("result", result)
        .digitsUnless(0, "timestamp", timestampNs)
        .text("expires_at", expiresAt)
        .text("hold", hold);
  }
}
