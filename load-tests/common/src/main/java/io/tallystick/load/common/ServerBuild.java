package io.tallystick.load.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What was measured, for reports and baselines. A value is {@link #UNKNOWN} if the server does not
 * report it or its metrics could not be read. Values of nodes that differ are joined by commas.
 *
 * @param build version and commit, such as {@code 0.6.0 (f4d7b7e)}
 * @param java version and vendor
 * @param warmUp {@code yes} if the server warmed up at its start, otherwise {@code no}
 */
public record ServerBuild(String build, String java, String warmUp) {
  public static final String UNKNOWN = "unknown";

  public static ServerBuild of(ServerMetrics server) {
    return new ServerBuild(
        ofAll(server, metrics -> version(metrics, "tallystick_build_info", "commit")),
        ofAll(server, metrics -> version(metrics, "jvm_info", "vendor")),
        ofAll(server, ServerBuild::warmedUp));
  }

  /** Reads what {@link #json()} wrote. A missing node gives unknown values. */
  public static ServerBuild fromJson(JsonNode json) {
    return new ServerBuild(
        json.path("build").asText(UNKNOWN),
        json.path("java").asText(UNKNOWN),
        json.path("warm_up").asText(UNKNOWN));
  }

  private static String ofAll(ServerMetrics server, Function<MetricsText, Optional<String>> value) {
    String values =
        server.nodes().stream()
            .map(node -> value.apply(node.metrics()).orElse(UNKNOWN))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return values.isEmpty() ? UNKNOWN : values;
  }

  private static Optional<String> version(MetricsText metrics, String name, String detail) {
    String suffix = metrics.label(name, detail).map(text -> " (" + text + ")").orElse("");
    return metrics.label(name, "version").map(version -> version + suffix);
  }

  private static Optional<String> warmedUp(MetricsText metrics) {
    return metrics.sum("tallystick_warmed_up").stream()
        .mapToObj(value -> value > 0 ? "yes" : "no")
        .findFirst();
  }

  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    return json.put("build", build).put("java", java).put("warm_up", warmUp);
  }

  /** Such as {@code build 0.6.0 (f4d7b7e), Java 17.0.9+9 (Debian), warmed up}. */
  public String inWords() {
    String warm =
        switch (warmUp) {
          case "yes" -> "warmed up";
          case "no" -> "started without its warm-up";
          case UNKNOWN -> "warm-up unknown";
          default -> "not every node is known to have warmed up";
        };
    return "build " + build + ", Java " + java + ", " + warm;
  }
}
