package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.settlement.Views.StatusRow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** Writes a node's recent activity. */
public final class ActivityJson {
  private ActivityJson() {}

  /**
   * State of the node at one time, and its activity since the previous sample.
   *
   * @param timeNs ns since 1970
   * @param transfersPerSecond settled transfers
   * @param p50Micros median latency of submissions to this node, µs; negative if there were none
   * @param p99Micros 99th percentile of the same
   */
  public record Sample(
      long timeNs,
      double transfersPerSecond,
      long p50Micros,
      long p99Micros,
      StatusRow status,
      Stages stages) {}

  /**
   * Means since the previous sample; each is empty if this node measured nothing for it.
   *
   * @param requestMicros by stage, in the order of a request
   * @param messagesPerTransfer messages that this node sent, for each transfer of the cluster
   */
  public record Stages(
      Map<String, Double> requestMicros,
      OptionalDouble sealMicros,
      OptionalDouble journalMicros,
      OptionalDouble rowsPerBatch,
      OptionalDouble messagesPerTransfer) {}

  public static void write(
      JsonGenerator json, long intervalSeconds, List<Sample> samples, boolean withStages)
      throws IOException {
    json.writeStartObject();
    json.writeNumberField("interval_seconds", intervalSeconds);
    Fields.objects(
        json,
        "samples",
        samples,
        (out, sample) -> {
          fields(out, sample);
          if (withStages) {
            stages(out, sample.stages());
          }
        });
    json.writeEndObject();
  }

  private static void fields(JsonGenerator json, Sample sample) throws IOException {
    StatusRow status = sample.status();
    Fields.time(json, sample.timeNs());
    json.writeNumberField(
        "transfers_per_second", Math.round(sample.transfersPerSecond() * 10) / 10.0);
    micros(json, "latency_p50_us", sample.p50Micros());
    micros(json, "latency_p99_us", sample.p99Micros());
    json.writeNumberField("settled_height", status.settledHeight());
    json.writeNumberField("sealed_height", status.sealedHeight());
    json.writeNumberField("journalled_height", status.journalledHeight());
    json.writeNumberField("open_pending_transfers", status.openPendings());
    json.writeNumberField("heap_used_bytes", status.heapUsedBytes());
    json.writeNumberField("disk_free_bytes", status.diskFreeBytes());
  }

  private static void stages(JsonGenerator json, Stages stages) throws IOException {
    json.writeObjectFieldStart("stages");
    if (!stages.requestMicros().isEmpty()) {
      json.writeObjectFieldStart("mean_us");
      for (Map.Entry<String, Double> stage : stages.requestMicros().entrySet()) {
        mean(json, stage.getKey(), OptionalDouble.of(stage.getValue()));
      }
      json.writeEndObject();
    }
    mean(json, "seal_us", stages.sealMicros());
    mean(json, "journal_us", stages.journalMicros());
    mean(json, "rows_per_batch", stages.rowsPerBatch());
    mean(json, "messages_per_transfer", stages.messagesPerTransfer());
    json.writeEndObject();
  }

  private static void mean(JsonGenerator json, String name, OptionalDouble value)
      throws IOException {
    if (value.isPresent()) {
      json.writeNumberField(name, Math.round(value.getAsDouble() * 1_000) / 1_000.0);
    }
  }

  private static void micros(JsonGenerator json, String name, long micros) throws IOException {
    if (micros < 0) {
      json.writeNullField(name);
    } else {
      json.writeNumberField(name, micros);
    }
  }
}
