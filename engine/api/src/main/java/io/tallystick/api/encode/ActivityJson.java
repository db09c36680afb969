package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.settlement.Views.StatusRow;
import java.io.IOException;
import java.util.List;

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
      long timeNs, double transfersPerSecond, long p50Micros, long p99Micros, StatusRow status) {}

  public static void write(JsonGenerator json, long intervalSeconds, List<Sample> samples)
      throws IOException {
    json.writeStartObject();
    json.writeNumberField("interval_seconds", intervalSeconds);
    Fields.objects(json, "samples", samples, ActivityJson::fields);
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

  private static void micros(JsonGenerator json, String name, long micros) throws IOException {
    if (micros < 0) {
      json.writeNullField(name);
    } else {
      json.writeNumberField(name, micros);
    }
  }
}
