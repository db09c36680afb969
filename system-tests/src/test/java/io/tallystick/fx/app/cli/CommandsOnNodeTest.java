package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.options.Invocation;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The currency desk's commands on a real ledger, over its real socket. */
@Tag("programs")
class CommandsOnNodeTest {
  private final Clock clock = TestClock.start();

  @TempDir Path folder;
  private String url;
  private String text;

  private int run(String... arguments) {
    StringWriter written = new StringWriter();
    int exitCode = run(written, arguments);
    text = written.toString();
    return exitCode;
  }

  private int run(StringWriter written, String... arguments) {
    PrintWriter out = new PrintWriter(written, true);
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--url";
    all[arguments.length + 1] = url;
    return FxMain.create(new Invocation(out, out, Map.of("USER", "anna"), Path.of(""), clock))
        .execute(all);
  }

  @Test
  void anAddressWhereNobodyAnswersIsReportedWithTheRemedy() {
    url = "http://127.0.0.1:" + FreePorts.next();
    assertThat(run("trade", "list")).isEqualTo(3);
    assertThat(text).contains("No server answers at " + url, "./tallystick start");
  }

  @Test
  void valueDatesAreSettledAndFilesOfBanksAreTaken() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).clock(clock).embed()) {
      url = node.url().toString();
      assertThat(run("demo", "--json")).isEqualTo(2);
      String data = folder.resolve("demo").toString();
      assertThat(run("demo", "--trades", "1500", "--data", data)).as(text).isZero();
      assertThat(text)
          .contains("1,498 of them matched; 2 did not")
          .containsPattern("09:00 all but FJORD paid part 3: .* trades settled.*; [1-9][0-9]* wait")
          .containsPattern("10:30 FJORD paid late: [1-9][0-9]* trades settled.*; 0 wait")
          .contains("is closed");
      assertThat(folder.resolve("demo/fx/reports/index.html"))
          .content()
          .contains("Funding over the day", "Gross against net", "wait for FJORD");

      Matcher closed = Pattern.compile("value date (\\S+) is closed").matcher(text);
      assertThat(closed.find()).isTrue();
      String desk = folder.resolve("demo/fx").toString();
      assertThat(run("value-date", "report", closed.group(1), "--json", "--folder", desk))
          .as(text)
          .isZero();
      assertThat(text)
          .contains("\"waits_for\" : \"FJORD\"")
          .containsPattern("\"paid_in_percent\" : 100.0,\\s+\"settled_percent\" : 100.0\\s+} ],");
      assertThat(run("demo", "--trades", "10", "--default", "--data", data)).as(text).isZero();
      assertThat(text).contains("10 of them match").contains("is closed");
      assertThat(text.replaceAll(" +", " "))
          .containsSubsequence(
              "FJORD is short of USD 9,900,000.00",
              // Two fifths of the bank's 6,700,000.00, which includes its opening balance.
              "ALPHA USD 6,600,000.00 0.00 3,920,000.00 2,680,000.00",
              "FJORD is suspended",
              "FJORD ALPHA USD 240,000.00 0.00",
              "FJORD ALPHA USD 240,000.00 240,000.00",
              "FJORD is reinstated",
              "everything matches")
          .doesNotContain("bank reconcile");
      filesOfBanksAreTaken(folder.resolve("demo/fx"));
    }
  }

  private void filesOfBanksAreTaken(Path desk) throws IOException {
    StringWriter told = new StringWriter();
    Thread server =
        new Thread(
            () -> run(told, "serve", "--json", "--health-port", "0", "--folder", desk.toString()));
    server.start();
    try {
      await().until(() -> Files.isDirectory(desk.resolve("in/BRAVO")));
      // Repeats every trade of the first run.
      Path file = desk.resolve("in/BRAVO/again.csv");
      Files.copy(desk.resolve("demo/trades-BRAVO.csv"), desk.resolve("in/BRAVO/.again"));
      Files.setLastModifiedTime(
          desk.resolve("in/BRAVO/.again"), FileTime.from(clock.instant().minusSeconds(60)));
      Files.move(desk.resolve("in/BRAVO/.again"), file);
      Path result = desk.resolve("out/BRAVO/again.csv.result.csv");
      await().until(() -> Files.exists(result));
      assertThat(result).content().contains("SETTLED").doesNotContain("REFUSED");
      await()
          .until(
              () ->
                  !Files.exists(file)
                      && told.toString().contains("\"refused\":0,\"repeated\":true}\n"));
      assertThat(desk.resolve("done/BRAVO/again.csv")).exists();

      Path news = Files.createDirectories(folder.resolve("news"));
      String rates = Files.readString(desk.resolve("tables/rates.csv"));
      Files.writeString(news.resolve("rates.csv"), rates.replace("CHF,1.15", "CHF,1.25"));
      String other = folder.resolve("other").toString();
      assertThat(run("table", "import", news.toString(), "--folder", other)).as(text).isZero();
      await().until(() -> told.toString().contains("\"event\":\"tables\""));
      assertThat(desk.resolve("tables/rates.csv")).content().contains("CHF,1.25");
      itHasTheMetricsThatTheShippedFilesName(told.toString());
    } finally {
      server.interrupt();
    }
  }

  private static void itHasTheMetricsThatTheShippedFilesName(String log) throws IOException {
    String port = log.replaceFirst("(?s).*\"event\":\"health\".*?\"port\":(\\d+).*", "$1");
    URL url = URI.create("http://127.0.0.1:" + port + "/metrics").toURL();
    await().until(() -> read(url).contains("tallystick_program_ready{program=\"fx\"} 1.0\n"));
    for (String file : List.of("prometheus-alerts.yml", "grafana-dashboard.json")) {
      String shipped = Files.readString(Path.of("../cluster-config/src/main/resources", file));
      assertThat(read(url))
          .contains(
              Pattern.compile("tallystick_program_[a-z_]+")
                  .matcher(shipped)
                  .results()
                  // Only a card acceptor has responses, issuers and owed messages.
                  .filter(name -> !name.group().matches(".*_(responses|issuers|owed)_.*"))
                  // This server has no alarm and no certificate. HealthPortTest has their names.
                  .filter(name -> !name.group().matches(".*_(alarms?|certificate)_.*"))
                  .map(name -> "# TYPE " + name.group() + " ")
                  .toList());
    }
  }

  private static String read(URL url) throws IOException {
    try (InputStream body = url.openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
