package io.tallystick.gatling.command;

import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.global;
import static io.gatling.javaapi.core.CoreDsl.scenario;
import static io.gatling.javaapi.http.HttpDsl.http;
import static org.assertj.core.api.Assertions.assertThat;

import io.gatling.javaapi.core.Simulation;
import io.tallystick.base.ScriptedServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A run fails if requests were never sent, although all of its assertions hold. */
@Tag("ci")
final class UnsentRequestsTest {
  @TempDir Path folder;
  private final ScriptedServer server = new ScriptedServer(ScriptedServer.json(200, "{}"));
  private final StringWriter printed = new StringWriter();

  UnsentRequestsTest() throws Exception {}

  /** Gatling changes the underscore in the name of the report's folder. */
  public static final class Pay_Day extends Simulation {
    public Pay_Day() {
      setUp(
              scenario("customer")
                  .exec(session -> session.set(System.getProperty("column", "account"), "anna"))
                  .exec(http("status").get("/status"))
                  .repeat(Integer.getInteger("names", 0), "page")
                  .on(http("page #{page}").get("/page"))
                  .exec(
                      session ->
                          session.set("fee", Integer.parseInt(System.getProperty("fee", "1"))))
                  .doIf(System.getProperty("condition", "#{fee.exists()}"))
                  .then(http("fee").get("/fee"))
                  .feed(
                      Collections.nCopies(
                              Integer.getInteger("rows", 3), Map.<String, Object>of("row", 1))
                          .iterator())
                  .doIf(session -> !Boolean.getBoolean("skip"))
                  .then(http("balance").get("/accounts/#{account}"))
                  .injectOpen(atOnceUsers(3)))
          .protocols(http.baseUrl(System.getProperty("url")))
          .assertions(global().failedRequests().count().is(0L));
    }
  }

  @AfterEach
  void stopAndForgetSettings() {
    server.close();
    Stream.of("url", "column", "skip", "names", "fee", "condition", "rows", "tallystick.results")
        .forEach(System::clearProperty);
  }

  @Test
  void aRequestThatCannotBeBuiltFailsTheRunWhichIsNotSaved() {
    assertThat(gatling("-Dcolumn=Account", "--save=" + baseline())).isEqualTo(1);
    assertThat(printed.toString())
        .containsPattern("failed: Gatling reports errors: balance: .*'account'.* \\(3\\)");
    assertThat(junit()).content().contains("failures=\"1\"", "<failure message=\"balance: ");
    assertThat(baseline()).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "-Dfee=free, NumberFormatException",
    "-Dcondition=#{nothing}, No attribute named",
    "-Drows=2, feeder is now empty"
  })
  void anErrorThatIsInNoStatisticsFailsTheRun(String mistake, String reason) {
    assertThat(gatling(mistake)).as("%s", printed).isEqualTo(1);
    assertThat(junit()).content().contains("failures=\"1\"", reason);
  }

  @Test
  void aRefusedCommandLeavesNoEarlierResult() throws IOException {
    Files.writeString(junit(), "<testsuite failures=\"0\"/>");

    assertThat(gatling("--baseline=" + folder.resolve("missing.json"))).isEqualTo(2);
    assertThat(junit()).doesNotExist();
  }

  @Test
  void aRunWithManyMoreRequestNamesIsStillCompared() {
    assertThat(gatling("--save=" + baseline())).as("%s", printed).isZero();
    System.setProperty("names", "30");

    gatling("--baseline=" + baseline());

    assertThat(printed.toString()).contains("than the baseline").doesNotContain("lack");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "30"})
  void aRequestOfTheBaselineThatIsSkippedFailsTheRun(String otherNames) {
    System.setProperty("names", otherNames);
    assertThat(gatling("--save=" + baseline())).as("%s", printed).isZero();
    assertThat(junit()).content().contains("failures=\"0\"");

    assertThat(gatling("-Dskip=true", "--baseline=" + baseline())).isEqualTo(1);
    String reason = "the runs lack the baseline's figures: balance: p50_ms, balance: p99_ms";
    assertThat(printed.toString().lines()).contains(reason);
    assertThat(junit()).content().contains("<failure message=\"" + reason + "\"");
  }

  private int gatling(String... options) {
    Stream<String> common =
        Stream.of(
            Pay_Day.class.getName(),
            "--url=" + server.url(),
            "--quiet",
            "--repeat=1",
            "--junit=" + junit(),
            "-Dtallystick.results=" + folder.resolve("results"));
    return new CommandLine(new GatlingCommand())
        .setOut(new PrintWriter(printed, true))
        .setErr(new PrintWriter(printed, true))
        .execute(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
  }

  private Path baseline() {
    return folder.resolve("baseline.json");
  }

  private Path junit() {
    return folder.resolve("junit.xml");
  }
}
