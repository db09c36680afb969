package io.tallystick.gatling.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.baseline.MergeOptions.Merged;
import io.tallystick.charts.Html;
import io.tallystick.charts.Page;
import io.tallystick.load.common.RunVerdict;
import io.tallystick.load.common.StagesSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The page of merged runs. Gatling's own page requires the generators' logs. */
final class MergedPage {
  private MergedPage() {}

  /** Writes it into a new folder, and returns its path. */
  static Path write(Path results, Merged run, RunVerdict verdict) throws IOException {
    JsonNode json = run.all().toJson();
    StringBuilder page = new StringBuilder(verdict.html());
    run.warning()
        .ifPresent(text -> page.append("<p><b>").append(Html.text(text)).append("</b></p>\n"));
    page.append("<p>Merged by their histograms: ")
        .append(Html.text(run.kind().parameters().toString()))
        .append("</p>\n<dl>\n");
    run.all().values().forEach((metric, value) -> page.append(tile(metric.name(), value)));
    for (var failure : json.path("failures").properties()) {
      page.append(tile(failure.getKey(), failure.getValue().asDouble()));
    }
    // The generators read the same servers, so the stages are those of the first.
    page.append("</dl>\n").append(StagesSection.html(json.at("/details/stages")));
    Path folder = Files.createTempDirectory(Files.createDirectories(results), "merged-");
    return Files.writeString(
        folder.resolve(ReportAdditions.PAGE),
        Page.page("Tallystick: " + run.kind().command(), page.toString(), json.toPrettyString()));
  }

  private static String tile(String name, double value) {
    return String.format(
        Locale.ROOT, "<div><dt>%s</dt><dd>%,.2f</dd></div>%n", Html.text(name), value);
  }
}
