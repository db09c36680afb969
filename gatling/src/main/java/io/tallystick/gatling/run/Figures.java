package io.tallystick.gatling.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import io.tallystick.gatling.measure.Measurements;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Figures that a run passes to its command through a file.
 *
 * @param summary the run in one line
 * @param values figures by which runs are compared
 */
public record Figures(String summary, Map<Metric, Double> values) {
  /** System property with the file's name; without it nothing is written. */
  public static final String PROPERTY = "tallystick.figures";

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String LATENCIES = "all";

  /** Smaller differences come from the generator's own threads. */
  private static final double RESOLUTION_MS = 0.1;

  static final Metric P50 = Metric.time("p50_ms", RESOLUTION_MS);
  static final Metric P99 = Metric.time("p99_ms", RESOLUTION_MS);
  private static final Map<Metric, Double> PERCENTS = Map.of(P50, 50.0, P99, 99.0);

  /**
   * The figures of most simulations.
   *
   * @param serverSetsRate whether users wait for responses, so that the server determines the rate
   */
  public static Map<Metric, Double> of(Measurements measured, boolean serverSetsRate) {
    return of(measured, Metric.rate("transfers_per_s", serverSetsRate));
  }

  static Map<Metric, Double> of(Measurements measured, Metric rate) {
    Map<Metric, Double> values = new LinkedHashMap<>();
    values.put(rate, measured.transfersPerSecond());
    values.putAll(percentiles(measured));
    return values;
  }

  /** Empty if no request succeeded. */
  static Map<Metric, Double> percentiles(Measurements measured) {
    return new Recording()
        .latencies(LATENCIES, measured.responseMicros())
        .percentile(P50, LATENCIES, PERCENTS.get(P50))
        .percentile(P99, LATENCIES, PERCENTS.get(P99))
        .values();
  }

  static Optional<Path> file() {
    return Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of);
  }

  void write(Path file, Measurements measured, List<String> findings) {
    ObjectNode root = MAPPER.createObjectNode().put("summary", summary);
    ArrayNode all = root.putArray("figures");
    values.forEach(
        (metric, value) -> all.addObject().put("value", value).putPOJO("metric", metric));
    findings.forEach(root.putArray("findings")::add);
    root.set(
        "measured",
        new Recording()
            .latencies(LATENCIES, measured.responseMicros())
            .failures(measured.refusals())
            .toJson());
    try {
      MAPPER.writeValue(file.toFile(), root);
    } catch (IOException e) {
      throw new UncheckedIOException("the figures cannot be written to " + file, e);
    }
  }

  /**
   * Adds such a file's figures to a run, so that they merge: rates add up, and percentiles come
   * from the latencies. A simulation's other figures do not merge.
   *
   * @return the simulation's findings
   */
  public static List<String> readInto(Recording run, Path file) throws IOException {
    JsonNode root = MAPPER.readTree(Files.readString(file));
    JsonNode measured = root.path("measured");
    run.latencies(LATENCIES, Recording.fromJson(measured).latenciesOf(LATENCIES));
    for (var failed : measured.path("failures").properties()) {
      run.failures(Map.of(failed.getKey(), failed.getValue().asLong()));
    }
    read(file)
        .values()
        .forEach(
            (metric, value) -> {
              if (PERCENTS.containsKey(metric)) {
                run.percentile(metric, LATENCIES, PERCENTS.get(metric));
              } else if (metric.name().endsWith("_per_s")) {
                run.sum(metric, value);
              } else {
                run.figure(metric, value);
              }
            });
    return root.path("findings").valueStream().map(JsonNode::asText).toList();
  }

  /** Reads a file written by {@link #write}. */
  public static Figures read(Path file) throws IOException {
    JsonNode root = MAPPER.readTree(Files.readString(file));
    Map<Metric, Double> values = new LinkedHashMap<>();
    for (JsonNode one : root.path("figures")) {
      values.put(
          MAPPER.treeToValue(one.path("metric"), Metric.class), one.path("value").asDouble());
    }
    return new Figures(root.path("summary").asText(), values);
  }
}
