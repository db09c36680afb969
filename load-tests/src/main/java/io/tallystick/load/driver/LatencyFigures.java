package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Writes the figures of a histogram in microseconds into a report. */
final class LatencyFigures {
  private static final List<Double> PERCENTILES =
      List.of(
          0.0, 10.0, 25.0, 50.0, 75.0, 80.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.8, 99.9, 99.95, 99.99,
          99.999);

  private LatencyFigures() {}

  static void addTransfers(ObjectNode root, Histogram latency) {
    putMs(root, "mean_ms", latency, latency.getMean());
    putPercentile(root, "p50_ms", latency, 50);
    putPercentile(root, "p90_ms", latency, 90);
    putPercentile(root, "p99_ms", latency, 99);
    putPercentile(root, "p999_ms", latency, 99.9);
    putMs(root, "max_ms", latency, latency.getMaxValue());
    root.put("latency_samples", latency.getTotalCount());
    ArrayNode percentiles = root.putArray("latency_percentiles");
    for (double percentile : PERCENTILES) {
      putPercentile(
          percentiles.addObject().put("percentile", percentile), "ms", latency, percentile);
    }
  }

  static void addReads(ObjectNode root, Histogram latency) {
    putPercentile(root, "read_p50_ms", latency, 50);
    putPercentile(root, "read_p99_ms", latency, 99);
    putMs(root, "read_max_ms", latency, latency.getMaxValue());
  }

  static void putPercentile(ObjectNode root, String field, Histogram of, double percentile) {
    putMs(root, field, of, of.getValueAtPercentile(percentile));
  }

  /** A latency; null if nothing was measured, as opposed to 0. */
  private static void putMs(ObjectNode root, String field, Histogram of, double micros) {
    if (of.getTotalCount() == 0) {
      root.putNull(field);
    } else {
      root.put(field, Rounding.ms(micros));
    }
  }
}
