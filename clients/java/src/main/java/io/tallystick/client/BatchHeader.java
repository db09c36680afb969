package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * A sealed batch of the ledger.
 *
 * @param height from 1, without gaps
 * @param hash 64 hex digits
 * @param records number of records
 * @param timestampNs its time, in nanoseconds since 1970
 */
public record BatchHeader(long height, String hash, int records, long timestampNs)
    implements JsonRecord {
  private static final int HASH_DIGITS = 8;

  static BatchHeader of(JsonNode json) {
    return new BatchHeader(
        Json.number(json, "height"),
        Json.text(json, "hash"),
        json.path("count").asInt(),
        Json.number(json, "timestamp"));
  }

  /** Position after this batch, from which {@link LedgerClient#batchesAfter} resumes. */
  public String eventId() {
    return height + "-" + hash.substring(0, HASH_DIGITS);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .value("height", height)
        .text("hash", hash)
        .value("count", records)
        .digitsUnless(0, "timestamp", timestampNs);
  }
}
