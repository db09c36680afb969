package io.tallystick.gatling.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.ScriptedServer;
import io.tallystick.baseline.Recording;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command against scripted nodes: several URLs, merged runs, Ctrl-C, and the report. */
@Tag("ci")
final class ClusterRunTest {
  private static final String SHORT = " -Drate=100 -DwarmUpSeconds=0 -Daccounts=2 -Dp99Ms=2000";

  @TempDir Path folder;
  private final Properties properties = (Properties) System.getProperties().clone();
  private final StringWriter printed = new StringWriter();
  private GatlingCommand command;

  @AfterEach
  void forgetSettings() {
    System.setProperties((Properties) properties.clone());
  }

  /** Responds like a ledger whose metrics the run's key may not read. */
  private static class Node implements Function<ScriptedServer.Request, String> {
    final AtomicInteger transfers = new AtomicInteger();
    String cluster = "one";

    @Override
    public String apply(ScriptedServer.Request request) {
      if (request.target().equals("/v1/transfers")) {
        transfers.incrementAndGet();
      }
      if (request.target().equals("/metrics")) {
        return ScriptedServer.json(403, "{\"status\":403,\"code\":\"role_missing\"}");
      }
      String identity = "{\"cluster_id\":\"" + cluster + "\",\"epoch\":1}";
      return ScriptedServer.json(
          200, request.body().isEmpty() ? identity : "[{\"result\":\"created\"}]");
    }
  }

  @Test
  void theLoadLeavesASilentNodeAndItsRequestsCountAsFailed() throws IOException {
    Node healthy = new Node();
    Node freezing =
        new Node() {
          /** Synchronized, or the 20th transfer could see the count of the 21st. */
          @Override
          public synchronized String apply(ScriptedServer.Request request) {
            String response = super.apply(request);
            return transfers.get() > 20 ? ScriptedServer.SILENCE : response;
          }
        };
    try (ScriptedServer first = new ScriptedServer(freezing);
        ScriptedServer second = new ScriptedServer(healthy)) {
      String urls = first.url() + "," + second.url();
      assertThat(gatling("SteadyState -Dseconds=5 --url=" + urls + SHORT)).isEqualTo(1);
    }
    JsonNode run = json();
    assertThat(run.at("/failures/no answer").asInt()).isEqualTo(freezing.transfers.get() - 20);
    assertThat(freezing.transfers.get()).isBetween(21, healthy.transfers.get() / 2);
    assertThat(run.at("/figures/longest_pause_ms/value").asDouble()).isPositive();
    assertThat(printed.toString()).contains("longest pause: ");
  }

  @Test
  void nodesOfTwoLedgersAreRefused() throws IOException {
    Node other = new Node();
    other.cluster = "two";
    try (ScriptedServer first = new ScriptedServer(new Node());
        ScriptedServer second = new ScriptedServer(other)) {
      assertThat(gatling("SteadyState --url=" + first.url() + "," + second.url())).isEqualTo(2);
    }
    assertThat(printed.toString()).contains("serve different ledgers");
  }

  @Test
  void aRunThatIsCutShortHasAReportButSavesNoBaseline() throws IOException {
    Node node =
        new Node() {
          @Override
          public String apply(ScriptedServer.Request request) {
            if (transfers.get() >= 30) {
              command.interruption.cutShort(130);
            }
            return super.apply(request);
          }
        };
    Path saved = folder.resolve("saved.json");
    Path junit = folder.resolve("junit.xml");
    try (ScriptedServer server = new ScriptedServer(node)) {
      String line = "RampToCapacity -Dlevels=2 -Dseconds=600 --url=" + server.url() + SHORT;
      assertThat(gatling(line + " --save=" + saved + " --junit=" + junit)).isEqualTo(130);
    }
    assertThat(saved).doesNotExist();
    assertThat(junit).content().contains("failures=\"1\"", "cut short");
    assertThat(page()).content().contains("Cut short").doesNotContain("Capacity:");
    assertThat(json().path("cut_short").asBoolean()).isTrue();
    assertThat(json().at("/figures/held_requests_per_s").isMissingNode()).isTrue();
    assertThat(printed.toString()).containsPattern("[0-9]+ requests succeeded, p50 [0-9]");
  }

  @Test
  void thePageStatesTheCapacityAndWhyItHasNoStages() throws IOException {
    try (ScriptedServer server = new ScriptedServer(new Node())) {
      assertThat(gatling("RampToCapacity -Dlevels=1 -Dseconds=1 --url=" + server.url() + SHORT))
          .isZero();
    }
    assertThat(page())
        .content()
        .contains("the highest is 100 requests a second", "access to /metrics was refused")
        .doesNotContain("Cut short");
  }

  @Test
  void savedRunsMergeWithEveryRequestOfBoth() throws IOException {
    Node node = new Node();
    Path first = folder.resolve("first.json");
    Path second = folder.resolve("second.json");
    Path both = folder.resolve("both.json");
    try (ScriptedServer server = new ScriptedServer(node)) {
      String line = "SteadyState -Dseconds=1 --repeat=1 --url=" + server.url() + SHORT;
      assertThat(gatling(line + " --save=" + first)).isZero();
      assertThat(gatling(line + " --save=" + second)).isZero();
    }
    assertThat(gatling("--merge " + first + " " + second + " --save=" + both)).isZero();
    JsonNode merged = new ObjectMapper().readTree(both.toFile()).at("/recorded/0");
    assertThat(Recording.fromJson(merged).latenciesOf("all").getTotalCount())
        .isEqualTo(node.transfers.get());
    assertThat(printed.toString().lines().filter(line -> line.startsWith("report: "))).hasSize(3);
    String mergedPage = printed.toString().replaceFirst("(?s).*report: (\\S+).*", "$1");
    assertThat(Path.of(mergedPage)).content().contains("the generators ran together for");
  }

  @Test
  void withJsonTheStandardOutputIsOneDocument() throws IOException {
    StringWriter out = new StringWriter();
    try (ScriptedServer server = new ScriptedServer(new Node())) {
      assertThat(gatling("SteadyState -Dseconds=1 --json --url=" + server.url() + SHORT, out))
          .isZero();
    }
    assertThat(new ObjectMapper().readTree(out.toString())).isEqualTo(json());
    assertThat(json().at("/verdict/passed").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SteadyState --url=http://127.0.0.1:1 --config=a.conf           | --config cannot be combined with --url
          SteadyState --url=http://127.0.0.1:1 --node-java-options=-Xmx1g | --node-java-options cannot be combined
          SteadyState --url=http://127.0.0.1:1,                          | must be http://HOST:PORT
          SteadyState --merge a.json b.json                              | --merge runs nothing
          """)
  void contradictoryOptionsAreRefused(String line, String reason) {
    assertThat(gatling(line)).isEqualTo(2);
    assertThat(printed.toString()).contains(reason);
  }

  private int gatling(String line) {
    return gatling(line, printed);
  }

  private int gatling(String line, StringWriter out) {
    forgetSettings();
    System.setProperty("tallystick.results", folder.resolve("results").toString());
    command = new GatlingCommand();
    return new CommandLine(command)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(printed, true))
        .execute(
            Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--quiet"))
                .toArray(String[]::new));
  }

  private Path page() {
    String line =
        printed.toString().lines().filter(one -> one.startsWith("report: ")).findAny().orElse("");
    assertThat(line).as("%s", printed).isNotEmpty();
    return Path.of(line.replace("report: ", ""));
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(page().resolveSibling(ReportAdditions.JSON).toFile());
  }
}
