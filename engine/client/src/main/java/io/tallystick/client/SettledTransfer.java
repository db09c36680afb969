package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.TransferFlags;

/**
 * A transfer as stored in the ledger.
 *
 * @param transfer its values; the amount is what moved, and posts and voids contain inherited
 *     values. The id is the submitted one if the ledger stored it, otherwise the internal one
 * @param internalId {@code 0x} and hex digits, or digits; empty for an expired hold
 * @param type {@code transfer_created}, {@code transfer_refused} or {@code pending_expired}
 * @param result {@code created}, or the reason for the refusal
 * @param pendingState of a pending transfer that was queried by its id: {@code open}, {@code
 *     posted}, {@code voided} or {@code expired}; otherwise empty
 * @param timestampNs when, in nanoseconds since 1970; unique and ascending
 * @param height its batch
 * @param submitter code of the participant that sent it; empty for an operator, for unsigned
 *     requests, and in a {@link SealedBatch}
 * @param key id of the key that signed the request; also empty if the caller may not see it
 */
public record SettledTransfer(
    Transfer transfer,
    String internalId,
    String type,
    String result,
    String pendingState,
    long timestampNs,
    long height,
    String submitter,
    String key) {
  private static final String CREATED = "transfer_created";

  /** Creates a transfer without submitter and key. */
  public SettledTransfer(
      Transfer transfer,
      String internalId,
      String type,
      String result,
      String pendingState,
      long timestampNs,
      long height) {
    this(transfer, internalId, type, result, pendingState, timestampNs, height, "", "");
  }

  /** Parses a row of a list of transfers. */
  public static SettledTransfer of(JsonNode json) {
    String internalId = Json.text(json, "id");
    String sent = Json.text(json, "name", internalId);
    int flags = 0;
    for (String name : Json.texts(json, "flags")) {
      flags |= TransferFlags.of(name);
    }
    Transfer transfer =
        Transfer.withId(id(sent))
            .debit(Json.text(json, "debit_account_id"))
            .credit(Json.text(json, "credit_account_id"))
            .amount(Json.number(json, "amount"))
            .ledger(Json.text(json, "ledger"))
            .code(json.path("code").asInt())
            .flagBits(flags)
            .pendingId(id(Json.text(json, "pending_id")))
            .timeoutSeconds((int) Json.number(json, "timeout"))
            .userData(Json.userData(json))
            .note(Json.text(json, "note"))
            .escrow(EscrowTerms.of(json))
            .build();
    return new SettledTransfer(
        transfer,
        internalId,
        Json.text(json, "type"),
        Json.text(json, "result"),
        Json.text(json, "pending_state"),
        Json.number(json, "timestamp"),
        Json.number(json, "height"),
        Json.text(json, "submitter"),
        Json.text(json, "key"));
  }

  private static TransferId id(String text) {
    if (text.isEmpty()) {
      return TransferId.NONE;
    }
    TransferId id = TransferId.of(text);
    // Keeps long digits and upper-case UUIDs as submitted.
    return id.text().equals(text) ? id : TransferId.named(text);
  }

  /** Whether it moved or holds money; otherwise it was refused, or a hold expired. */
  public boolean isCreated() {
    return type.equals(CREATED);
  }
}
