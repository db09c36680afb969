package io.tallystick.fx.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.cards.cli.CardsCommandLine;
import io.tallystick.cards.ledger.Code;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.system.Browser;
import io.tallystick.system.TestNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * {@code demo --serve} of both programs on one ledger, in a real browser. Writes screenshots of all
 * pages to {@code target/console}.
 */
class ProgramPagesTest {
  private static final Path PICTURES = Path.of("target", "console");
  private static final Pattern ADDRESS = Pattern.compile("(http://127.0.0.1:[0-9]+/)  \\w");
  private static final Duration DEMO_MAX = Duration.ofMinutes(2);
  private static final int NARROW = 360;

  @TempDir Path folder;
  private String url;

  /** A demonstration that serves its pages until it is closed. */
  private final class Served implements AutoCloseable {
    private final StringWriter written = new StringWriter();
    private final Thread thread;

    Served(String program, String... arguments) {
      PrintWriter out = new PrintWriter(written, true);
      Map<String, String> environment = Map.of("USER", "anna");
      ProgramContext cards =
          new ProgramContext(
              out, out, at -> at.ledger(1, Code::isOurs), Clock.systemUTC(), environment);
      CommandLine line =
          program.equals("cards")
              ? CardsCommandLine.create(cards, arguments)
              : FxMain.create(out, out, environment);
      thread = new Thread(() -> line.execute(arguments), program);
      thread.start();
    }

    /** The address of its pages. */
    String address() {
      await()
          .atMost(DEMO_MAX)
          .until(() -> !thread.isAlive() || written.toString().contains("/console/"));
      Matcher address = ADDRESS.matcher(written.toString());
      assertThat(address.find()).as(written.toString()).isTrue();
      return address.group(1);
    }

    @Override
    public void close() throws InterruptedException {
      thread.interrupt();
      thread.join();
    }
  }

  private Served cards() {
    String data = folder.resolve("cards").toString();
    return new Served(
        "cards", "demo", "--serve", "--presentments", "400", "--data", data, "--url", url);
  }

  private Served fx() {
    String data = folder.resolve("fx").toString();
    return new Served("fx", "demo", "--serve", "--trades", "100", "--data", data, "--url", url);
  }

  private TestNode node() throws Exception {
    TestNode node = TestNode.in(folder.resolve("ledger")).embed();
    url = node.url().toString();
    return node;
  }

  @Test
  void aDemonstrationServesItsResultUntilItIsEnded() throws Exception {
    try (TestNode node = node()) {
      String address;
      try (Served cards = cards()) {
        address = cards.address();
        assertThat(get(address + "data/windows")).contains("SETTLED");
        assertThat(cards.written.toString()).contains(node.url() + "/console/");
      }
      HttpClient http = HttpClient.newHttpClient();
      HttpRequest again = HttpRequest.newBuilder(URI.create(address)).build();
      assertThat(http.sendAsync(again, HttpResponse.BodyHandlers.discarding()))
          .failsWithin(Duration.ofSeconds(10));
    }
  }

  private static String get(String address) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(address)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Test
  void everyPageShowsTheResultOfItsDemonstration() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    try (TestNode node = node();
        Served cards = cards();
        Served fx = fx();
        Browser browser = Browser.start(folder.resolve("profile"))) {
      String clearing = cards.address();
      page(browser, clearing, "now", "Nothing needs attention");
      page(browser, clearing, "windows", "SETTLED");
      page(browser, clearing, "files", "ALPHA/1");
      page(browser, clearing, "members", "DELTA");
      String desk = fx.address();
      page(browser, desk, "now", "Nothing needs attention");
      page(browser, desk, "trades", "SETTLED");
      page(browser, desk, "positions", "Nets and dues");
      page(browser, desk, "queue", "Queued payments");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /**
   * Opens a page, waits for a text, and takes two screenshots: wide, and narrow with the dark
   * theme.
   */
  private static void page(Browser browser, String address, String name, String text)
      throws Exception {
    browser.resize(1_100, 800, false);
    browser.open(address + "#/" + name);
    browser.await(text);
    assertThat(browser.run("return document.querySelector('h1').textContent").asText())
        .isEqualToIgnoringCase(name);
    String program = browser.run("return document.querySelector('.brand').textContent").asText();
    String picture = program.toLowerCase(java.util.Locale.ROOT).replace(' ', '-') + '-' + name;
    browser.screenshot(PICTURES.resolve(picture + ".png"));
    browser.resize(NARROW, 800, true);
    assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
        .as(picture + " on a narrow screen")
        .isLessThanOrEqualTo(NARROW);
    browser.screenshot(PICTURES.resolve(picture + "-narrow.png"));
  }
}
