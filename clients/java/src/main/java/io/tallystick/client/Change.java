package io.tallystick.client;

import java.util.Map;

/**
 * An item of the {@link ChangeFeed}.
 *
 * @param settled a transfer that settled, or the expiry of a hold; never a refusal. See {@link
 *     SettledTransfer#postedAmount}
 * @param cursor continues the feed after this change
 */
public record Change(SettledTransfer settled, String cursor) implements JsonRecord {
  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().text("cursor", cursor).all(settled.toJson());
  }
}
