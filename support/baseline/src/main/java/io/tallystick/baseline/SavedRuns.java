package io.tallystick.baseline;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Repeated runs, as saved in a file.
 *
 * @param kind what was run
 * @param runs number of runs
 * @param figures by the names of their metrics
 * @param recorded each run; empty in files of 0.6 and earlier, which ignore this field
 */
record SavedRuns(Kind kind, int runs, Map<String, Spread> figures, List<Recording> recorded) {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int VERSION = 1;

  void write(Path file) throws IOException {
    ObjectNode root = MAPPER.createObjectNode().put("version", VERSION);
    root.put("command", kind.command());
    ObjectNode parameters = root.putObject("parameters");
    kind.parameters().forEach(parameters::put);
    root.put("runs", runs);
    ObjectNode all = root.putObject("figures");
    figures.forEach(
        (name, spread) ->
            all.putObject(name)
                .put("lowest", spread.lowest())
                .put("median", spread.median())
                .put("highest", spread.highest()));
    ArrayNode each = root.putArray("recorded");
    recorded.forEach(run -> each.add(run.toJson()));
    Files.writeString(file, root.toPrettyString() + System.lineSeparator());
  }

  /**
   * Reads a file written by {@link #write}.
   *
   * @throws IOException also if it is not such a file, with a message that says so
   */
  static SavedRuns read(Path file) throws IOException {
    JsonNode root;
    try {
      root = MAPPER.readTree(Files.readString(file));
    } catch (JsonProcessingException | MalformedInputException e) {
      throw new IOException("it is cut off, or is no JSON: copy or save the file again", e);
    }
    if (root.path("version").asInt() != VERSION || !root.path("figures").isObject()) {
      throw new IOException("it was not written by --save of this version");
    }
    Map<String, String> parameters = new TreeMap<>();
    root.path("parameters")
        .properties()
        .forEach(one -> parameters.put(one.getKey(), one.getValue().asText()));
    Map<String, Spread> figures = new TreeMap<>();
    root.path("figures")
        .properties()
        .forEach(one -> figures.put(one.getKey(), spread(one.getValue())));
    Kind kind = new Kind(root.path("command").asText(), parameters);
    List<Recording> recorded = new ArrayList<>();
    for (JsonNode run : root.path("recorded")) {
      recorded.add(RecordingJson.read(run));
    }
    return new SavedRuns(kind, root.path("runs").asInt(), figures, recorded);
  }

  /** The resolution with which a metric was measured for this file. */
  double resolution(Metric metric) {
    if (recorded.isEmpty()) {
      // Gatling's times in files without recorded runs are whole milliseconds.
      boolean coarse = kind.command().startsWith("gatling ") && metric.name().endsWith("_ms");
      return coarse ? 1 : metric.resolution();
    }
    Figure saved = recorded.get(0).figures.get(metric.name());
    return (saved == null ? metric : saved.metric()).resolution();
  }

  Map<String, String> server() {
    return recorded.isEmpty() ? Map.of() : recorded.get(0).server;
  }

  /** Descriptions of the facts that both sides know, and that differ. */
  List<String> serverDifferences(Map<String, String> other) {
    return server().entrySet().stream()
        .filter(fact -> !other.getOrDefault(fact.getKey(), fact.getValue()).equals(fact.getValue()))
        .map(
            fact ->
                fact.getKey() + ' ' + fact.getValue() + " instead of " + other.get(fact.getKey()))
        .toList();
  }

  private static Spread spread(JsonNode saved) {
    return new Spread(
        saved.path("lowest").asDouble(),
        saved.path("median").asDouble(),
        saved.path("highest").asDouble());
  }
}
