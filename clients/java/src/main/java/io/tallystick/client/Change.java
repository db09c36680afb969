package io.tallystick.client;

import io.tallystick.protocol.TransferFlags;
import java.util.Map;

/**
 * An item of the {@link ChangeFeed}.
 *
 * @param settled a transfer that settled, or the expiry of a hold; never a refusal
 * @param cursor continues the feed after this change
 */
public record Change(SettledTransfer settled, String cursor) implements JsonRecord {
  /**
   * What the change added to the posted balances, in minor units: the amount of a plain transfer or
   * a post, and 0 for a hold, a void or an expiry.
   */
  public long postedAmount() {
    Transfer transfer = settled.transfer();
    boolean posts =
        (transfer.flagBits() & (TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER)) == 0;
    return settled.isCreated() && posts ? transfer.amount() : 0;
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().text("cursor", cursor).all(settled.toJson());
  }
}
