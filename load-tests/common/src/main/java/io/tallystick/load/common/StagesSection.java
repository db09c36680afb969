package io.tallystick.load.common;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.charts.Html;
import io.tallystick.charts.Page;
import io.tallystick.charts.StackedBar;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the document of {@link Stages#json()} in a report and on a terminal. */
public final class StagesSection {
  private static final String TITLE = "Time by stage";
  private static final String MS = "%,.3f ms";
  private static final int LARGEST = 3;

  private StagesSection() {}

  /** A heading with the stacked chart, or with the reason why there is none. */
  public static String html(JsonNode stages) {
    StringBuilder html = new StringBuilder(Page.heading(TITLE));
    if (!stages.has("mean_ms")) {
      return html.append(paragraph("Not available. " + reason(stages))).toString();
    }
    int nodes = stages.path("nodes").asInt();
    html.append(
        paragraph(
            "A request with transfers spent a mean of "
                + format(MS, stages.path("total_ms"))
                + " in the server, by the metrics of "
                + (nodes == 1 ? "1 node" : nodes + " nodes")
                + ". The caller's own queue and its way to the server are not included."));
    List<StackedBar.Part> parts =
        Stream.of(Stage.values())
            .map(stage -> new StackedBar.Part(stage.label(), ms(stages, stage), stage.meaning()))
            .toList();
    html.append(new StackedBar(TITLE, "ms", parts).svg()).append("<dl>\n");
    html.append(figure("seal, per batch", MS, stages.path("seal_ms")));
    html.append(figure("journal, per batch", MS, stages.path("journal_ms")));
    html.append(figure("rows per batch", "%,.1f", stages.path("rows_per_batch")));
    html.append(figure("messages per transfer", "%,.3f", stages.path("messages_per_transfer")));
    html.append("</dl>\n").append(paragraph("No caller waits for the seal or the journal."));
    stages.path("notes").forEach(note -> html.append(paragraph(note.asText())));
    return html.toString();
  }

  /**
   * The total and the largest stages and the nodes left out as plain text, or the reason why they
   * are unknown.
   */
  public static String line(JsonNode stages) {
    if (!stages.has("mean_ms")) {
      return "not available. " + reason(stages);
    }
    String largest =
        Stream.of(Stage.values())
            .sorted(Comparator.comparingDouble(stage -> -ms(stages, stage)))
            .limit(LARGEST)
            .map(stage -> String.format(Locale.ROOT, "%s " + MS, stage.label(), ms(stages, stage)))
            .collect(Collectors.joining(", "));
    int nodes = stages.path("nodes").asInt();
    StringBuilder leftOut = new StringBuilder();
    for (JsonNode note : stages.path("notes")) {
      if (note.asText().startsWith(Stages.LEFT_OUT)) {
        leftOut.append(leftOut.isEmpty() ? ". " : " ").append(note.asText());
      }
    }
    return format(MS, stages.path("total_ms"))
        + (nodes == 1 ? " on 1 node" : " on " + nodes + " nodes")
        + "; largest: "
        + largest
        + leftOut;
  }

  private static double ms(JsonNode stages, Stage stage) {
    return Math.max(0, stages.path("mean_ms").path(stage.label()).asDouble());
  }

  private static String reason(JsonNode stages) {
    return stages.path("unavailable").asText("The run did not record the server's stages.");
  }

  private static String figure(String name, String format, JsonNode value) {
    return value.isNumber()
        ? "<div><dt>" + name + "</dt><dd>" + format(format, value) + "</dd></div>\n"
        : "";
  }

  private static String format(String format, JsonNode value) {
    return String.format(Locale.ROOT, format, value.asDouble());
  }

  private static String paragraph(String text) {
    return "<p>" + Html.text(text) + "</p>\n";
  }
}
