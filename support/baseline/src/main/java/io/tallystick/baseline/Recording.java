package io.tallystick.baseline;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.baseline.Figure.Rule;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.HdrHistogram.Histogram;

/**
 * What one run measured, in a form that merges with the runs of other generators. The method that
 * adds a figure decides how it merges. Not thread-safe.
 */
public final class Recording {
  private static final int DIGITS = 3;
  private static final int MICROS_AS_MS = 3;

  /** A random id for each generator's run, so that none is merged twice. */
  final Set<String> sources = new TreeSet<>();

  final Map<String, Figure> figures = new LinkedHashMap<>();
  final Map<String, Histogram> latencies = new LinkedHashMap<>();
  final Map<String, Long> failures = new TreeMap<>();
  final Map<String, String> server = new LinkedHashMap<>();
  final Map<String, JsonNode> details = new LinkedHashMap<>();
  long fromMs;
  long toMs;

  public Recording() {
    this(Set.of(UUID.randomUUID().toString()));
  }

  Recording(Set<String> sources) {
    this.sources.addAll(sources);
  }

  /** A figure that does not merge, so {@code --merge} refuses the run. */
  public Recording figure(Metric metric, double value) {
    return add(new Figure(metric, value, Rule.NONE, "", 0));
  }

  /** A figure that adds up over generators, such as a rate. */
  public Recording sum(Metric metric, double value) {
    return add(new Figure(metric, value, Rule.SUM, "", 0));
  }

  /** A figure whose highest value counts, such as the longest pause. */
  public Recording highest(Metric metric, double value) {
    return add(new Figure(metric, value, Rule.HIGHEST, "", 0));
  }

  /** A mean or share of {@code weight} observations. */
  public Recording mean(Metric metric, double value, long weight) {
    return add(new Figure(metric, value, Rule.MEAN, "", (double) weight));
  }

  /** Adds latencies in microseconds to those of a name. */
  public Recording latencies(String name, Histogram micros) {
    latencies.computeIfAbsent(name, absent -> new Histogram(DIGITS)).add(micros);
    return this;
  }

  /**
   * A percentile, in milliseconds, of the {@link #latencies} that were added under a name. Without
   * any there is no figure.
   */
  public Recording percentile(Metric metric, String name, double percent) {
    Histogram micros = latencies.get(name);
    if (micros == null || micros.getTotalCount() == 0) {
      return this;
    }
    long value = micros.lowestEquivalentValue(micros.getValueAtPercentile(percent));
    // A bucket begins just below the whole millisecond that a coarse clock measured.
    int decimals = metric.resolution() >= 1 ? 0 : MICROS_AS_MS;
    double ms =
        BigDecimal.valueOf(value, MICROS_AS_MS)
            .setScale(decimals, RoundingMode.HALF_UP)
            .doubleValue();
    return add(new Figure(metric, ms, Rule.PERCENTILE, name, percent));
  }

  /** Adds failed requests, by their codes. */
  public Recording failures(Map<String, Long> counts) {
    counts.forEach((code, count) -> failures.merge(code, count, Long::sum));
    return this;
  }

  /** Facts such as the server's build. A baseline with other facts is compared with a warning. */
  public Recording server(Map<String, String> facts) {
    server.putAll(facts);
    return this;
  }

  /** Saved, but not compared. A merged run has the details of its first generator. */
  public Recording detail(String name, JsonNode value) {
    details.put(name, value);
    return this;
  }

  /** The measured period, in milliseconds since 1970. */
  public Recording during(long fromMs, long toMs) {
    this.fromMs = fromMs;
    this.toMs = toMs;
    return this;
  }

  /** The latencies of a name in microseconds; an empty histogram if there are none. */
  public Histogram latenciesOf(String name) {
    return latencies.getOrDefault(name, new Histogram(DIGITS));
  }

  /** The figures in the order in which they were added. */
  public Map<Metric, Double> values() {
    Map<Metric, Double> values = new LinkedHashMap<>();
    figures.values().forEach(one -> values.put(one.metric(), one.value()));
    return values;
  }

  /** The run as {@code --save} writes it. */
  public JsonNode toJson() {
    return RecordingJson.write(this);
  }

  /** Reads what {@link #toJson} wrote. */
  public static Recording fromJson(JsonNode json) throws IOException {
    return RecordingJson.read(json);
  }

  Recording add(Figure figure) {
    figures.put(figure.metric().name(), figure);
    return this;
  }

  boolean merges() {
    return !figures.isEmpty() && figures.values().stream().noneMatch(f -> f.rule() == Rule.NONE);
  }

  /** Simultaneous runs as one. Its period is the one in which all of them ran. */
  static Recording merge(List<Recording> runs) {
    Recording all = new Recording(Set.of()).during(Long.MIN_VALUE, Long.MAX_VALUE);
    for (Recording run : runs) {
      all.sources.addAll(run.sources);
      run.latencies.forEach(all::latencies);
      run.figures.forEach((name, figure) -> all.figures.merge(name, figure, Figure::plus));
      all.failures(run.failures);
      run.server.forEach(all.server::putIfAbsent);
      run.details.forEach(all.details::putIfAbsent);
      all.during(Math.max(all.fromMs, run.fromMs), Math.min(all.toMs, run.toMs));
    }
    for (Figure figure : List.copyOf(all.figures.values())) {
      if (figure.rule() == Rule.PERCENTILE) {
        all.percentile(figure.metric(), figure.histogram(), figure.argument());
      }
    }
    return all.during(all.fromMs, Math.max(all.fromMs, all.toMs));
  }
}
