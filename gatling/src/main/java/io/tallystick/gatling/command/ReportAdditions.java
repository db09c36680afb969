package io.tallystick.gatling.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.baseline.Recording;
import io.tallystick.charts.Html;
import io.tallystick.load.common.RunVerdict;
import io.tallystick.load.common.StagesSection;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What the command adds to Gatling's own report: on the terminal, on the page, and as JSON.
 *
 * @param summary the run in one line
 * @param findings the simulation's own results, such as a capacity
 * @param verdict not shown if the run was cut short
 */
record ReportAdditions(
    String summary,
    List<String> findings,
    RunWatch.Seen seen,
    RunVerdict verdict,
    boolean cutShort) {
  static final String PAGE = "index.html";
  static final String JSON = "run.json";

  private static final String CUT_SHORT =
      "Cut short: the figures cover only the time until the signal, and the assertions are not judged.";

  /** Gatling's first page has no place for other content, so it goes before this element. */
  private static final String FIRST_BOX = "<div class=\"schema-container\"";

  private static final String STYLE =
      """
      <style>
      .findings { padding: 4px 16px 8px; margin-bottom: 20px; font-size: 14px; color: var(--gatling-text-color); }
      .findings h2 { font-size: 15px; margin: 12px 0 6px; line-height: 1.4; color: inherit; }
      .findings p { margin: 6px 0; font-size: 14px; } .findings .cut { color: #e0453a; font-weight: bold; }
      .findings svg { width: 100%; max-width: 900px; display: block; font-size: 12px; fill: var(--gatling-text-color); }
      .findings dl { display: flex; flex-wrap: wrap; gap: 8px 32px; margin: 8px 0; } .findings dd { margin: 0; }
      </style>
      """;

  void print(Path folder, PrintWriter out) {
    if (cutShort) {
      out.println(CUT_SHORT);
    }
    findings.forEach(out::println);
    out.println("server: " + seen.server().inWords());
    out.println("stages: " + StagesSection.line(seen.stages()));
    out.println("longest pause: " + pause());
    if (Files.exists(folder.resolve(PAGE))) {
      out.println("report: " + folder.resolve(PAGE));
    }
    out.println(cutShort ? summary : summary + "; " + verdict.line());
  }

  /** Returns the JSON. */
  JsonNode write(Path folder, Recording run) throws IOException {
    ObjectNode json = (ObjectNode) run.toJson();
    json.put("cut_short", cutShort).put("summary", summary);
    if (cutShort) {
      // Levels that never ran have not failed, so a search would report the highest as held.
      json.withObjectProperty("figures").remove("held_requests_per_s");
    } else {
      json.set("verdict", verdict.json());
    }
    findings.forEach(json.putArray("findings")::add);
    Files.writeString(folder.resolve(JSON), json.toPrettyString() + System.lineSeparator());
    // Gatling's settings can switch the page off.
    if (Files.exists(folder.resolve(PAGE))) {
      String page = Files.readString(folder.resolve(PAGE));
      int at = page.indexOf(FIRST_BOX);
      if (at < 0) {
        throw new IllegalStateException(folder.resolve(PAGE) + " lacks the element " + FIRST_BOX);
      }
      Files.writeString(folder.resolve(PAGE), page.substring(0, at) + html() + page.substring(at));
    }
    return json;
  }

  private String html() {
    return "<div class=\"schema findings\">"
        + STYLE
        + (cutShort ? "<p class=\"cut\">" + CUT_SHORT + "</p>\n" : verdict.html())
        + findings.stream()
            .map(finding -> "<h2>" + Html.text(finding) + "</h2>\n")
            .collect(Collectors.joining())
        + paragraph(summary)
        + paragraph("Longest pause: " + pause() + ". Server: " + seen.server().inWords() + ".")
        + StagesSection.html(seen.stages())
        + "</div>\n";
  }

  private String pause() {
    return String.format(Locale.ROOT, "%,.0f ms", seen.longestPauseMs());
  }

  private static String paragraph(String text) {
    return "<p>" + Html.text(text) + "</p>\n";
  }
}
