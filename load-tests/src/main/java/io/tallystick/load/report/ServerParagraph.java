package io.tallystick.load.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.charts.Html;
import io.tallystick.load.common.ServerBuild;

/** The paragraph that names the measured server. */
final class ServerParagraph {
  private ServerParagraph() {}

  static String html(JsonNode figures) {
    JsonNode server = figures.path("server");
    String text =
        "Server: "
            + ServerBuild.fromJson(server).inWords()
            + (server.has("config") ? "; settings " + server.path("config").asText() : "")
            + (server.has("java_options")
                ? "; JVM options " + server.path("java_options").asText()
                : "");
    return "<p>" + Html.text(text) + "</p>\n";
  }
}
