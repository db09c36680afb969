package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;

/** Heights and lag from {@code /v1/status}; 0 if not reported. */
public record NodeStatus(
    long settledHeight,
    long journalledHeight,
    String journal,
    long journalLagBytes,
    long journalLagBatches,
    long records) {

  /** Reads a status document. Its numbers may be strings, so that no client loses digits. */
  public static NodeStatus of(JsonNode status) {
    return new NodeStatus(
        status.path("settled_height").asLong(0),
        status.path("journalled_height").asLong(0),
        status.path("journal").asText(""),
        status.path("journal_lag_bytes").asLong(0),
        status.path("journal_lag_batches").asLong(0),
        status.path("records").asLong(0));
  }

  /** Whether the node runs without a journal. */
  boolean journalOff() {
    return journal.equals("off");
  }
}
