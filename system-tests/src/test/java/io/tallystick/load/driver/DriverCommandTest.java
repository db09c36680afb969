package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import io.tallystick.load.FakeServer;
import io.tallystick.load.common.CapacitySearch;
import io.tallystick.system.FreePorts;
import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("packages")
final class DriverCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @CsvSource({
    "bulk-uniform,100,closed",
    "bulk-two-phase,64,closed",
    "bulk-linked,64,closed",
    "bulk-hot-pair,32,open",
    "json-single,1,closed",
    "json-single,1,open",
    "bulk-zipf,100,closed",
    "bulk-pvp,64,closed",
    "guarded-single,1,closed",
    "json-bulk,50,closed"
  })
  void everyRowSentIsCountedOnceThoughSomeRequestsAreRefusedAtFirst(
      String scenario, int rows, String model) throws Exception {
    // The run must outlast a stall of the machine; a slow server keeps it cheap.
    try (FakeServer server = new FakeServer(7, 2)) {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "--url", server.url().toString(), "--scenario", scenario, "--rows", "" + rows));
      arguments.addAll(List.of("--seconds", "3", "--warm-up", "0", "--connections", "2"));
      arguments.addAll(List.of("--accounts", "20", "--json"));
      if (model.equals("open")) {
        arguments.addAll(List.of("--rate", Integer.toString(200 * rows)));
      }
      int exit = run(arguments.toArray(new String[0]));
      JsonNode figures = new ObjectMapper().readTree(out.toString());
      // Whether the machine sustains the rate varies, but the exit code must report it.
      assertThat(exit)
          .as(err.toString())
          .isEqualTo(figures.path("rate_held").asBoolean(true) ? 0 : 1);
      assertThat(figures.path("created").asLong()).isEqualTo(server.transfers()).isPositive();
      assertThat(server.accounts()).isEqualTo(20);
      long guarded = scenario.startsWith("guarded") ? 20 : 0;
      assertThat(server.guarded()).isEqualTo(guarded);
      assertThat(server.policies()).isEqualTo(guarded);
      assertThat(figures.path("http_statuses").path("503").asLong()).isPositive();
      assertThat(figures.path("transfers_per_s").asDouble()).isPositive();
      assertThat(figures.path("p50_ms").asDouble()).isPositive();
      assertThat(figures.path("p50_ms").asDouble())
          .isLessThanOrEqualTo(figures.path("p999_ms").asDouble());
      assertThat(figures.path("unanswered_requests").asLong()).isZero();
      assertThat(figures.path("driver_cpu_s").asDouble()).isPositive();
      assertThat(figures.path("driver_cpu_us_per_request").asDouble()).isPositive();
      assertThat(figures.path("processor_wait_max_ms").asDouble()).isPositive();
      assertThat(figures.path("by_second").findValues("max_ms")).isNotEmpty();
      assertThat(figures.path("server_rss_mb").asDouble()).isPositive();
      if (model.equals("open")) {
        assertThat(figures.path("latency_samples").asLong()).isEqualTo(600);
      }
    }
  }

  @Test
  void readsAreMeasuredApartFromTransfers() throws Exception {
    try (FakeServer server = new FakeServer(0)) {
      // Whether a cold JVM sustains the rate from the first second is irrelevant here.
      run(
          "--url",
          server.url().toString(),
          "--scenario",
          "read-mix",
          "--seconds",
          "4",
          "--warm-up",
          "0",
          "--rate",
          "25",
          "--accounts",
          "20",
          "--json");
      JsonNode figures = new ObjectMapper().readTree(out.toString());
      assertThat(figures.path("created").asLong()).isEqualTo(server.transfers()).isPositive();
      assertThat(server.reads()).as("four of five requests").isBetween(350L, 450L);
      assertThat(figures.path("latency_samples").asLong() + server.reads()).isEqualTo(500);
      assertThat(figures.path("unanswered_requests").asLong()).isZero();
      assertThat(figures.path("reads_per_s").asDouble()).isPositive();
      assertThat(figures.path("read_p99_ms").asDouble()).isPositive();
      assertThat(figures.path("limits")).isNotEmpty();
    }
  }

  /**
   * The simulated server's results depend only on the rate, since a real one's vary between runs.
   */
  @Test
  void theCapacityOfAServerIsFoundAndShown(@TempDir Path folder) throws Exception {
    Path page = folder.resolve("capacity.html");
    DriverCommand command = new DriverCommand();
    new CommandLine(command)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .parseArgs(
            "--scenario=json-single",
            "--find-capacity",
            "--seconds=1",
            "--rate=90",
            "--p99-ms=150",
            "--json",
            "--report=" + page);
    Recording compared = new Recording();
    int exit = command.findCapacity(1, step -> serving200(command.options.rate), compared);
    assertThat(exit).as(err.toString()).isZero();
    JsonNode found = new ObjectMapper().readTree(out.toString());
    assertThat(compared.values())
        .containsEntry(
            Metric.rate("capacity_per_s", true), found.path("capacity_per_s").asDouble());
    assertThat(found.path("capacity_per_s").asDouble()).isBetween(190.0, 200.0);
    assertThat(found.path("limits").get(0).path("used").asDouble())
        .as("at the lowest rate that was too high")
        .isBetween(1.0, CapacitySearch.CLOSE);
    assertThat(found.path("server_threads").path("ring").asDouble()).isEqualTo(0.9);
    assertThat(found.path("steps").get(0).path("held").asBoolean()).isTrue();
    assertThat(Files.readString(page)).contains("Latency by rate", "bound of p99", "Steps");
    assertThat(err.toString()).contains("capacity: ").contains("above it:");
  }

  /**
   * Measurements of a server that processes 200 transfers per second, at a load of {@code rate}.
   */
  private static CapacityRuns.Measured serving200(double rate) {
    ObjectNode figures = new ObjectMapper().createObjectNode();
    figures.put("rate", rate).put("transfers_per_s", Math.min(rate, 200));
    figures.put("p50_ms", 5).put("p99_ms", rate > 200 ? 800 : 20).put("max_ms", 900);
    figures.putArray("limits").addObject().put("part", "server").put("used", rate / 200);
    figures.putObject("server_threads").put("ring", 0.9);
    return new CapacityRuns.Measured(figures, "", false);
  }

  @Test
  void aBoundThatNoRateKeepsIsToldAndIsNoSuccess(@TempDir Path folder) throws Exception {
    Path page = folder.resolve("capacity.html");
    // Every response takes 5 ms, which exceeds the bound.
    try (FakeServer server = new FakeServer(0, 5)) {
      assertThat(
              search(
                  server, "--warm-up", "0", "--rate", "3", "--p99-ms", "1", "--report", "" + page))
          .isEqualTo(1);
    }
    JsonNode found = new ObjectMapper().readTree(out.toString());
    assertThat(found.has("capacity_per_s")).isFalse();
    assertThat(found.path("limits")).isNotEmpty();
    assertThat(found.path("server_threads").isObject()).isTrue();
    assertThat(Files.readString(page)).contains("Latency by rate", "bound of p99", "Steps");
    assertThat(err.toString()).contains("no rate down to 25 transfers/s kept p99");
  }

  private int search(FakeServer server, String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("--url", server.url().toString(), "--scenario", "json-single"));
    arguments.addAll(List.of("--find-capacity", "--seconds", "1"));
    arguments.addAll(List.of("--accounts", "20", "--connections", "8", "--json"));
    arguments.addAll(List.of(more));
    return run(arguments.toArray(new String[0]));
  }

  @Test
  void aRunLeavesAPageWithItsCharts(@TempDir Path folder) throws Exception {
    Path page = folder.resolve("page.html");
    try (FakeServer server = new FakeServer(0)) {
      assertThat(
              run(
                  "--url",
                  server.url().toString(),
                  "--seconds",
                  "2",
                  "--warm-up",
                  "1",
                  "--rows",
                  "10",
                  "--accounts",
                  "20",
                  "--report",
                  page.toString()))
          .as(err.toString())
          .isZero();
    }
    assertThat(Files.readString(page))
        .contains(
            "Throughput",
            "Latency",
            "Latency over time",
            "Processor",
            "bulk-uniform",
            "&quot;second&quot; : 3");
    assertThat(out.toString()).contains("page with charts: " + page);
  }

  @Test
  void aServerThatIsNotThereIsUnreachable() {
    int port = FreePorts.next();
    assertThat(run("--url", "http://127.0.0.1:" + port)).isEqualTo(3);
    assertThat(err.toString()).contains("no answer from http://127.0.0.1:" + port);
  }

  @Test
  void optionsOutOfRangeAreWrongUsage() {
    try (FakeServer server = new FakeServer(0)) {
      assertWrongUsage(server.url().toString());
      assertThat(server.accounts()).isZero();
    }
  }

  private void assertWrongUsage(String url) {
    String secure = url.replace("http:", "https:");
    assertThat(run("--rows", "8191")).isEqualTo(2);
    assertThat(run("--url", url.replace("http:", "ftp:"))).isEqualTo(2);
    assertThat(run("--url", "http://127.0.0.1:99999")).isEqualTo(2);
    assertThat(run("--grace", "0")).isEqualTo(2);
    assertThat(run("--scenario", "bulk-linked", "--rows", "2")).isEqualTo(2);
    assertThat(err.toString()).contains("--rows must be 3 or more in bulk-linked");
    assertThat(run("--url", url, "--without-cassandra")).isEqualTo(2);
    assertThat(run("--url", url, "--scenario", "json-single-signed")).isEqualTo(2);
    assertThat(err.toString()).contains("--key must name the private key");
    assertThat(run("--url", url, "--scenario", "three-nodes")).isEqualTo(2);
    assertThat(run("--nodes", "2")).isEqualTo(2);
    assertThat(run("--by-certificate", "--signed")).isEqualTo(2);
    assertThat(run("--by-certificate", "--url", secure)).isEqualTo(2);
    assertThat(run("--serve", "--url", url)).isEqualTo(2);
    assertThat(run("--scenario", "read-mix", "--signed")).isEqualTo(2);
    assertThat(run("--spread")).as("one node").isEqualTo(2);
    assertThat(run("--config", "no-such.conf")).isEqualTo(2);
    assertThat(run("--node-java-options", "-Dname=two words")).isEqualTo(2);
    for (String temporary : List.of("--spread", "--config=a.conf", "--node-java-options=-Xmx1g")) {
      assertThat(run("--url", url, temporary)).as(temporary).isEqualTo(2);
    }
    assertThat(run("--url", ",")).as("not a temporary node").isEqualTo(2);
    assertThat(run("--url", url + "," + secure)).isEqualTo(2);
    assertThat(run("--url", url + ", " + url)).isEqualTo(2);
    assertThat(err.toString()).contains("--url names " + url + " twice");
    assertThat(run("--server-pid", "1")).isEqualTo(2);
    assertThat(run("--report", "/no such folder/page.html")).isEqualTo(2);
    assertThat(run("--scenario", "no-such")).isEqualTo(2);
    assertThat(run("--rate", "0")).isEqualTo(2);
    assertThat(run("--rate", "NaN")).isEqualTo(2);
    assertThat(run("--find-capacity", "--p99-ms", "NaN")).isEqualTo(2);
    assertThat(run("--p99-ms", "5")).as("without a search").isEqualTo(2);
    assertThat(run("--find-capacity", "--p99-ms", "0")).isEqualTo(2);
    assertThat(run("--scenario", "guarded-single", "--rows", "2")).isEqualTo(2);
    StringWriter told = new StringWriter();
    PrintWriter unflushed = new PrintWriter(new BufferedWriter(told));
    assertThat(new DriverCommand().execute(unflushed, unflushed, "--rows", "0")).isEqualTo(2);
    assertThat(told.toString()).as("said before the process ends").contains("--rows must be 1");
  }

  @Test
  void wrongUsageIsReportedInTwoLines() {
    assertThat(run("--baseline", "no-such.json")).isEqualTo(2);
    assertThat(err.toString().lines())
        .containsExactly(
            "--baseline no-such.json: there is no such file", "See: ./tallystick load-test --help");
  }

  private int run(String... arguments) {
    return new DriverCommand()
        .execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }
}
