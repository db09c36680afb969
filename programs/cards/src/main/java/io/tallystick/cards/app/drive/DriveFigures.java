package io.tallystick.cards.app.drive;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.charts.Axis;
import io.tallystick.charts.Html;
import io.tallystick.charts.LineChart;
import io.tallystick.charts.Page;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Latencies and response codes of a run. Not thread-safe. */
public final class DriveFigures {
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final double MICROS_PER_MS = 1_000;

  /** These show a fault of the set-up or an overload, not the state of a card. */
  private static final Set<String> FAULTS = Set.of("30", "58", "91", "96");

  private final Schedule schedule;
  private final Histogram micros = new Histogram(SIGNIFICANT_DIGITS);
  private final Histogram ofSecond = new Histogram(SIGNIFICANT_DIGITS);
  private final SortedMap<String, Long> codes = new TreeMap<>();
  private final ArrayNode seconds = JsonNodeFactory.instance.arrayNode();

  DriveFigures(Schedule schedule) {
    this.schedule = schedule;
  }

  void answered(long request, String code, long latencyNs) {
    long latency = TimeUnit.NANOSECONDS.toMicros(latencyNs);
    ofSecond.recordValue(latency);
    if (schedule.isMeasured(request)) {
      micros.recordValue(latency);
      codes.merge(code, 1L, Long::sum);
    }
  }

  int secondsEnded() {
    return seconds.size();
  }

  /** Returns a line about the second that has just ended. */
  String endSecond() {
    long responses = ofSecond.getTotalCount();
    double p99 = ms(ofSecond, 99);
    seconds
        .addObject()
        .put("second", seconds.size())
        .put("responses", responses)
        .put("p50_ms", ms(ofSecond, 50))
        .put("p99_ms", p99);
    ofSecond.reset();
    return String.format(
        Locale.ROOT, "%4d s  %,7d responses  p99 %.1f ms", seconds.size(), responses, p99);
  }

  private static double ms(Histogram histogram, double percentile) {
    return histogram.getValueAtPercentile(percentile) / MICROS_PER_MS;
  }

  /** Of the measured requests that got a response. */
  public double latencyMs(double percentile) {
    return ms(micros, percentile);
  }

  public double responsesPerSecond() {
    return (double) micros.getTotalCount() / schedule.seconds();
  }

  /** Measured requests without a response, also those that a full or lost link never sent. */
  public long unanswered() {
    return (long) schedule.rate() * schedule.seconds() - micros.getTotalCount();
  }

  /** Whether every measured request was decided, and some were approved. */
  public boolean isSound() {
    return unanswered() == 0
        && Collections.disjoint(codes.keySet(), FAULTS)
        && codes.containsKey(ResponseCode.APPROVED.digits());
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%,.0f responses a second on %d links; p50 %.1f ms, p99 %.1f ms, p99.9 %.1f ms, longest %.1f ms",
            responsesPerSecond(),
            schedule.links(),
            latencyMs(50),
            latencyMs(99),
            latencyMs(99.9),
            latencyMs(100)));
    codes.forEach(
        (code, count) ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "%,11d  %s",
                    count,
                    ResponseCode.of(code).map(ResponseCode::routedText).orElse(code))));
    if (unanswered() > 0) {
      lines.add(String.format(Locale.ROOT, "%,11d  without a response", unanswered()));
    }
    return lines;
  }

  public ObjectNode json() {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("links", schedule.links())
            .put("rate", schedule.rate())
            .put("warm_up_s", schedule.warmUpSeconds())
            .put("seconds", schedule.seconds())
            .put("responses_per_s", responsesPerSecond())
            .put("p50_ms", latencyMs(50))
            .put("p99_ms", latencyMs(99))
            .put("p999_ms", latencyMs(99.9))
            .put("max_ms", latencyMs(100))
            .put("unanswered_requests", unanswered());
    codes.forEach(json.putObject("response_codes")::put);
    return json.set("by_second", seconds);
  }

  /** A page with charts of each second. */
  public String html() {
    StringBuilder page = new StringBuilder();
    lines().forEach(line -> page.append("<p>").append(Html.text(line)).append("</p>\n"));
    page.append(Page.section("Throughput", "", chart("responses a second", line("", "responses"))));
    page.append(
        Page.section(
            "Latency over time", "", chart("ms", line("p99", "p99_ms"), line("p50", "p50_ms"))));
    return Page.page("Tallystick: cards load-test", page.toString(), json().toPrettyString());
  }

  private LineChart.Line line(String name, String field) {
    List<LineChart.Point> points = new ArrayList<>();
    seconds.forEach(
        one ->
            points.add(
                new LineChart.Point(one.path("second").asDouble(), one.path(field).asDouble())));
    return new LineChart.Line(name, points);
  }

  private LineChart chart(String unit, LineChart.Line... lines) {
    double highest = lines[0].points().stream().mapToDouble(LineChart.Point::y).max().orElse(1);
    return new LineChart(
        Axis.linear(seconds.size()),
        Axis.linear(Math.max(1, highest)),
        "seconds since the first request",
        unit,
        LineChart::number,
        schedule.warmUpSeconds(),
        List.of(lines));
  }
}
