package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.TransferFlags;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A transfer as stored in the ledger.
 *
 * @param transfer its values; the amount is what moved, and posts and voids contain inherited
 *     values. Its id can be passed back to the {@link LedgerClient} that returned it: the caller's
 *     own transfers have the submitted id, those of others {@code @scope/name} or the internal id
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
 * @param name the id as its sender wrote it; empty if it was sent as a plain binary record
 * @param agentOwner code of the participant that decides on an escrow; empty if that is the
 *     operator, without an agent, and in a {@link SealedBatch}
 * @param resolvedBy the post, void or expiry that ended a hold which was queried by its id
 * @param reversedBy internal id of the reversal that left nothing of a transfer which was queried
 *     by its id; otherwise empty
 * @param reversedAmount the sum of the reversals of a transfer which was queried by its id, in
 *     minor units; otherwise 0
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
    String key,
    String name,
    String agentOwner,
    Optional<SettledTransfer> resolvedBy,
    String reversedBy,
    long reversedAmount)
    implements JsonRecord {
  private static final String CREATED = "transfer_created";

  /**
   * Parses a row of a list of transfers. The transfer gets the id that its sender wrote, so refer
   * to another participant's by {@link #internalId}.
   */
  public static SettledTransfer of(JsonNode json) {
    return of(json, ListedIds.AS_SENT);
  }

  static SettledTransfer of(JsonNode json, ListedIds ids) {
    return JsonStream.read(json, parser -> SettledTransferReader.read(parser, ids));
  }

  /** When a hold expires unless it is resolved before; empty if it is no hold with a timeout. */
  public Optional<Instant> expiresAt() {
    boolean isHold = isCreated() && (transfer.flagBits() & TransferFlags.PENDING) != 0;
    long timeoutSeconds = Integer.toUnsignedLong(transfer.timeoutSeconds());
    return isHold && timeoutSeconds != 0
        ? Optional.of(Instant.ofEpochSecond(timeoutSeconds, timestampNs))
        : Optional.empty();
  }

  /**
   * The amount that it added to the posted balances, in minor units: the amount of a plain transfer
   * or a post, and 0 for a hold, a void, an expiry or a refusal.
   */
  public long postedAmount() {
    boolean posts =
        (transfer.flagBits() & (TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER)) == 0;
    return isCreated() && posts ? transfer.amount() : 0;
  }

  /** Whether it moved or holds money; otherwise it was refused, or a hold expired. */
  public boolean isCreated() {
    return type.equals(CREATED);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .text("type", type)
        .all(transfer.toJson())
        .without("id")
        .text("id", internalId)
        .text("name", name)
        .text("result", result)
        .text("pending_state", pendingState)
        .optional("resolved_by", resolvedBy)
        .digitsUnless(0, "reversed_amount", reversedAmount)
        .text("reversed_by", reversedBy)
        .text("agent_owner", agentOwner)
        .text("submitter", submitter)
        .text("key", key)
        .digitsUnless(0, "timestamp", timestampNs)
        .value("height", height);
  }
}
