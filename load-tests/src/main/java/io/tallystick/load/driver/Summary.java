package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.load.common.ServerBuild;
import io.tallystick.load.common.StagesSection;
import io.tallystick.load.report.RunPage;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints a run's figures from the JSON document. */
final class Summary {
  private static final String NOT_KNOWN = "not known";

  private final JsonNode figures;
  private final PrintWriter out;

  Summary(JsonNode figures, PrintWriter out) {
    this.figures = figures;
    this.out = out;
  }

  void print() {
    line(
        "%s, %s model, %d connections, %,d transfers a request, %,d accounts, %s ids",
        text("scenario"),
        text("model") + (figures.has("rate") ? " at " + text("rate") + "/s" : ""),
        number("connections"),
        number("rows_per_request"),
        number("accounts"),
        text("ids"));
    line("server: %s", ServerBuild.fromJson(figures.path("server")).inWords());
    line("%s", RunPage.duration(figures));
    line("");
    if (figures.hasNonNull("transfers_per_s")) {
      line(
          "  settled      %,14.0f transfers/s  (%,.1f requests/s, %,.0f rows/s answered)",
          decimal("transfers_per_s"), decimal("requests_per_s"), decimal("rows_per_s"));
    }
    latency();
    line("  pause        %s at most without a settled request", ms("longest_pause_ms"));
    line("  stages       %s", StagesSection.line(figures.path("stages")));
    line(
        "  answers      %,d created; refused %s; HTTP %s; %,d broken connections, %,d unanswered",
        number("created"),
        figures.path("refused"),
        figures.path("http_statuses"),
        number("connection_errors"),
        number("unanswered_requests"));
    if (!figures.path("http_problems").isEmpty()) {
      line("               requests refused as %s", figures.path("http_problems"));
    }
    if (number("failovers") > 0) {
      line("               %,d requests were resent to another node", number("failovers"));
    }
    heights();
    process("driver");
    process("server");
    process("cassandra");
    nodes();
    if (figures.has("limits")) {
      line(
          "  processors   an idle thread waits for one p99 %.2f ms   p99.9 %.2f ms   max %.2f ms",
          decimal("processor_wait_p99_ms"),
          decimal("processor_wait_p999_ms"),
          decimal("processor_wait_max_ms"));
      line("  limits       %s", Saturation.inWords(figures));
    }
    if (figures.has("serial_thread")) {
      line(
          "  upper bound  %,d transfers/s on more cores: thread %s takes %.3f µs a transfer",
          number("serial_thread_full_at_per_s"),
          text("serial_thread"),
          decimal("serial_thread_cpu_us_per_transfer"));
    }
    out.flush();
  }

  private void latency() {
    line(
        "  latency      p50 %s   p99 %s   p99.9 %s   max %s",
        ms("p50_ms"), ms("p99_ms"), ms("p999_ms"), ms("max_ms"));
    if (figures.has("reads_per_s")) {
      line(
          "  reads        %,14.0f reads/s  p50 %s   p99 %s   max %s",
          decimal("reads_per_s"), ms("read_p50_ms"), ms("read_p99_ms"), ms("read_max_ms"));
    }
    if (number("latency_lower_bounds") > 0) {
      line(
          "               %,d unanswered requests count with the time that they had waited",
          number("latency_lower_bounds"));
    }
    if (figures.has("rate_held")) {
      line(
          "  schedule     %s: %,d due requests not sent when the measured time ended, %,d never",
          figures.path("rate_held").asBoolean() ? "held" : "not held",
          number("behind_at_end_requests"),
          number("never_sent_requests"));
    }
  }

  private void nodes() {
    for (JsonNode node : figures.path("by_node")) {
      if (node.has("cpu_cores")) {
        String name = node.path("node").asText();
        line(
            "  CPU time     %,.2f µs a transfer on %s%s",
            node.path("cpu_us_per_transfer").asDouble(),
            name,
            figures.path("by_node").size() > 1 && name.equals(text("busiest_node"))
                ? ", the busiest"
                : "");
      }
    }
  }

  private void heights() {
    if (text("journal").equals("off")) {
      line(
          "  batches      settled %s → %s, no journal",
          height("settled_height_before"), height("settled_height_after"));
      return;
    }
    line(
        "  batches      settled %s → %s, journalled %s → %s (journal: %s)",
        height("settled_height_before"),
        height("settled_height_after"),
        height("journalled_height_before"),
        height("journalled_height_after"),
        figures.has("journal") ? text("journal") : NOT_KNOWN);
    if (figures.hasNonNull("journal_lag_at_end")) {
      line(
          "  journal lag  %,d batches (%.1f MiB) at the end, at most %,d (%.1f MiB)%s",
          number("journal_lag_at_end"),
          decimal("journal_lag_at_end_mb"),
          number("journal_lag_max"),
          decimal("journal_lag_max_mb"),
          figures.has("journal_catch_up_ms")
              ? "; caught up in " + number("journal_catch_up_ms") + " ms"
              : "");
    }
  }

  private String ms(String field) {
    return ms(figures, field);
  }

  /** Formats a latency; unknown if nothing was measured, as opposed to 0. */
  static String ms(JsonNode figures, String field) {
    JsonNode value = figures.path(field);
    return value.isNumber() ? String.format(Locale.ROOT, "%.2f ms", value.asDouble()) : NOT_KNOWN;
  }

  private String height(String field) {
    return figures.has(field) ? String.format(Locale.ROOT, "%,d", number(field)) : NOT_KNOWN;
  }

  private void process(String name) {
    if (!figures.has(name + "_cpu_s")) {
      line("  %-12s CPU time not known", name);
      return;
    }
    String memory =
        figures.has(name + "_rss_mb")
            ? String.format(
                Locale.ROOT,
                ", %,.0f MiB resident (peak %,.0f)",
                decimal(name + "_rss_mb"),
                decimal(name + "_rss_peak_mb"))
            : "";
    line(
        "  %-12s %.1f CPU seconds = %.2f of %d cores, %,.1f µs a request%s",
        name,
        decimal(name + "_cpu_s"),
        decimal(name + "_cpu_cores"),
        number("machine_cores"),
        decimal(name + "_cpu_us_per_request"),
        memory);
  }

  private void line(String format, Object... values) {
    out.printf(Locale.ROOT, format + "%n", values);
  }

  private String text(String field) {
    return figures.path(field).asText("");
  }

  private long number(String field) {
    return figures.path(field).asLong(0);
  }

  private double decimal(String field) {
    return figures.path(field).asDouble(0);
  }
}
