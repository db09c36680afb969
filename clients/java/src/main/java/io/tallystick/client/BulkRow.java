package io.tallystick.client;

import java.util.Map;

/**
 * Result of one transfer that was not created.
 *
 * @param number its position in the submission, from 0
 * @param transfer as submitted
 * @param result never {@code created}
 */
public record BulkRow(long number, Transfer transfer, RowResult result) implements JsonRecord {
  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .value("number", number)
        .value("transfer", transfer.toJson())
        .all(result.toJson());
  }
}
