package io.tallystick.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules and the dashboard's queries, as Prometheus's own tool reads them. */
final class AlertRulesTest {
  private static final Path RULES = Path.of("src/main/resources/prometheus-alerts.yml");
  private static final Path CASES = Path.of("src/test/prometheus/alerts-test.yml");
  private static final Path DASHBOARD = Path.of("src/main/resources/grafana-dashboard.json");

  private static List<String> matches(String regex, Path file) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  @Test
  void everyAlertHasACaseInWhichItFiresAndOneInWhichItIsSilent() throws IOException {
    List<String> alerts = matches("- alert: (\\w+)", RULES);

    assertThat(matches("- alertname: (\\w+)", CASES)).isNotEmpty().isEqualTo(alerts);
    assertThat(matches("alertname: (\\w+), .* exp_alerts: \\[]", CASES)).isEqualTo(alerts);
  }

  @Tag("ci")
  @Test
  void theAlertsFireAsTheirCasesSay() throws Exception {
    Programs.succeed("promtool", "test", "rules", CASES.toString());
  }

  @Tag("ci")
  @Test
  void theDashboardsQueriesAreValid(@TempDir Path folder) throws Exception {
    List<String> queries = matches("\"expr\": (\".*\"), \"legendFormat\"", DASHBOARD);
    String rules =
        IntStream.range(0, queries.size())
            .mapToObj(
                i ->
                    "{record: query_"
                        + i
                        + ", expr: "
                        + queries.get(i).replace("$__rate_interval", "1m")
                        + "}")
            .collect(Collectors.joining(", ", "groups: [{name: dashboard, rules: [", "]}]"));

    String output =
        Programs.succeed(
            "promtool",
            "check",
            "rules",
            Files.writeString(folder.resolve("rules.yml"), rules).toString());

    assertThat(output).contains(matches("(\"expr\")", DASHBOARD).size() + " rules found");
  }
}
