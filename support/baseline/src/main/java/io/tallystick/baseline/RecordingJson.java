package io.tallystick.baseline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.baseline.Figure.Rule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** A recording in a saved file. Histograms have HdrHistogram's compressed form, in Base64. */
final class RecordingJson {
  private RecordingJson() {}

  static ObjectNode write(Recording run) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    run.sources.forEach(root.putArray("sources")::add);
    root.put("from_ms", run.fromMs).put("to_ms", run.toMs);
    run.server.forEach(root.putObject("server")::put);
    ObjectNode figures = root.putObject("figures");
    run.figures.forEach((name, figure) -> write(figure, figures.putObject(name)));
    run.failures.forEach(root.putObject("failures")::put);
    ObjectNode latencies = root.putObject("latencies_us");
    run.latencies.forEach((name, histogram) -> latencies.put(name, encode(histogram)));
    root.putObject("details").setAll(run.details);
    return root;
  }

  private static void write(Figure figure, ObjectNode to) {
    to.put("value", figure.value())
        .put("lower_is_better", figure.metric().lowerIsBetter())
        .put("judged", figure.metric().judged())
        .put("resolution", figure.metric().resolution())
        .put("merge", figure.rule().name().toLowerCase(Locale.ROOT));
    if (figure.rule() == Rule.PERCENTILE) {
      to.put("latencies", figure.histogram()).put("percent", figure.argument());
    } else if (figure.rule() == Rule.MEAN) {
      to.put("weight", figure.argument());
    }
  }

  static Recording read(JsonNode root) throws IOException {
    Set<String> sources = new TreeSet<>();
    root.path("sources").forEach(one -> sources.add(one.asText()));
    Recording run =
        new Recording(sources).during(root.path("from_ms").asLong(), root.path("to_ms").asLong());
    root.path("server")
        .properties()
        .forEach(one -> run.server.put(one.getKey(), one.getValue().asText()));
    root.path("failures")
        .properties()
        .forEach(one -> run.failures.put(one.getKey(), one.getValue().asLong()));
    root.path("details").properties().forEach(one -> run.detail(one.getKey(), one.getValue()));
    try {
      for (var one : root.path("latencies_us").properties()) {
        byte[] bytes = Base64.getDecoder().decode(one.getValue().asText());
        run.latencies(
            one.getKey(), Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(bytes), 0));
      }
      for (var one : root.path("figures").properties()) {
        run.add(figure(one.getKey(), one.getValue(), run.latencies.keySet()));
      }
    } catch (DataFormatException | RuntimeException e) {
      // HdrHistogram reports damaged bytes with several unchecked exceptions.
      throw new IOException("a recorded run in it is damaged: copy or save the file again", e);
    }
    return run;
  }

  private static Figure figure(String name, JsonNode saved, Set<String> histograms) {
    Rule rule = Rule.valueOf(saved.path("merge").asText().toUpperCase(Locale.ROOT));
    String histogram = saved.path("latencies").asText();
    if (!saved.path("value").isNumber()
        || (rule == Rule.PERCENTILE && !histograms.contains(histogram))) {
      throw new IllegalArgumentException(name + " lacks its value or its latencies");
    }
    return new Figure(
        new Metric(
            name,
            saved.required("lower_is_better").asBoolean(),
            saved.required("judged").asBoolean(),
            saved.required("resolution").asDouble()),
        saved.path("value").asDouble(),
        rule,
        histogram,
        saved.path(rule == Rule.MEAN ? "weight" : "percent").asDouble());
  }

  private static String encode(Histogram histogram) {
    ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(bytes);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
  }
}
