package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.system.Browser;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code demo --serve} of both programs on one ledger, in a real browser. Writes screenshots to
 * {@code target/console}. The tests share the demonstrations, which the last one ends.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("programs")
class ProgramPagesTest {
  private static final Path PICTURES = Path.of("target", "console");
  private static final Pattern ADDRESS = Pattern.compile("(http://127.0.0.1:[0-9]+/)  \\w");
  private static final Duration DEMO_MAX = Duration.ofMinutes(5);

  /**
   * While the ledger runs, a server sends one reader a 503 only after a timeout. The shortest is
   * the 4 s in which the ledger must respond to a check. This script logs each earlier 503.
   */
  private static final String LOG_EARLY_REFUSALS =
      """
      const send = window.fetch;
      window.fetch = async function timedFetch(url, options) {
        const began = performance.now();
        const response = await send(url, options);
        const ms = performance.now() - began;
        if (response.status === 503 && ms < 4000) console.error(`${url} was refused after ${ms} ms`);
        return response;
      };
      """;

  /** Chromium's own line about a 503 to a read, which the page then repeats. */
  private static final Pattern TIMED_OUT_READ =
      Pattern.compile(
          "SEVERE http://[0-9.:]+/(data/\\w|v1/|console/title\\.json)\\S* - .* status of 503 .*");

  private final Clock clock = TestClock.start();

  private Path folder;
  private TestNode node;
  private Served cards;
  private Served fx;

  /** A demonstration that serves its pages until it is closed. */
  private final class Served implements AutoCloseable {
    private final StringWriter written = new StringWriter();
    private final Thread thread;

    Served(String program, String... arguments) {
      thread = new Thread(() -> run(written, program, arguments), program);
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

  private int run(StringWriter written, String program, String... arguments) {
    PrintWriter out = new PrintWriter(written, true);
    Map<String, String> environment = Map.of("USER", "anna");
    ProgramContext context =
        new ProgramContext(out, out, at -> at.ledger(1, Code::isOurs), clock, environment);
    CommandRunner line =
        program.equals("cards")
            ? CardsCommandLine.create(context)
            : FxMain.create(new Invocation(out, out, environment, Path.of(""), clock));
    return line.execute(arguments);
  }

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    node =
        TestNode.in(folder.resolve("ledger"))
            .set(Map.of("console.title", "Non-prod test"))
            .clock(clock)
            .embed();
    String url = node.url().toString();
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      // A new node's first response can take longer than a demonstration waits for it.
      client.ledgers();
    }
    String data = folder.resolve("data").toString();
    cards =
        new Served(
            "cards", "demo", "--serve", "--presentments", "400", "--data", data, "--url", url);
    fx = new Served("fx", "demo", "--serve", "--trades", "100", "--data", data, "--url", url);
  }

  @AfterAll
  void stop() throws InterruptedException {
    cards.close();
    fx.close();
    node.close();
  }

  @Test
  @Order(1)
  void eachPersonFindsTheCauseOfTheirProblemInThreeClicks() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    try (Browser browser = Browser.start(folder.resolve("profile"))) {
      browser.runOnEachPage(LOG_EARLY_REFUSALS);
      clearingFindsTheMemberThatHoldsTheWindow(browser);
      supportFindsACardFromAnAuthorisation(browser);
      theDeskFindsTheTestThatHoldsATrade(browser);
      treasuryFindsTheCharge(browser);
      aListKeepsItsStateInTheAddress(browser);
      everyOtherPageIsAccessible(browser);
      assertThat(browser.run("return fetch.name").asText()).isEqualTo("timedFetch");
      assertThat(browser.complaints()).allMatch(TIMED_OUT_READ.asMatchPredicate());
    }
  }

  private void clearingFindsTheMemberThatHoldsTheWindow(Browser browser) throws IOException {
    browser.open(cards.address());
    look(browser, "clearing", "is short by 4,250.00 EUR");
    browser.await("Non-prod test");
    browser.click(".task a[href^='#/windows/']");
    look(browser, "window", "Nets and funding in EUR");
    assertThat(browser.text()).containsPattern("4,250.00 EUR\\s+Short");
  }

  private void supportFindsACardFromAnAuthorisation(Browser browser) throws IOException {
    browser.click("[data-page=authorisations]");
    look(browser, "authorisations", "Latest messages");
    browser.open(cards.address() + "#/authorisations?messages.state=Approved&messages.q=request");
    browser.await("RRN ");
    browser.open(
        browser
            .run("return document.querySelector('td a[href^=\"#/authorisations/\"]').href")
            .asText());
    look(browser, "authorisation", "Hold placed");
    String rrn = browser.text().replaceFirst("(?s).*\\nRRN\\s+(\\S+).*", "$1");
    browser.click("dd a[href^='#/cards/']");
    look(browser, "card", "Bookings and status changes");
    browser.type("#search input", rrn + '\n');
    browser.await("Card messages");
    assertThat(browser.text()).contains("RRN " + rrn);

    browser.run("document.querySelector('#search input').value = ''");
    browser.run("performance.clearResourceTimings()");
    browser.type("#search input", "4111 1111 1111 1111\n");
    browser.await("Nothing was found");
    String sent = "performance.getEntriesByType('resource').map(one => one.name).join()";
    assertThat(browser.run("return location.hash + document.title + " + sent).asText())
        .contains("/data/search")
        .doesNotContainPattern("4111\\D*1111");
    browser.run("document.querySelector('#search input').value = ''");
  }

  private void theDeskFindsTheTestThatHoldsATrade(Browser browser) throws IOException {
    browser.open(fx.address());
    look(browser, "desk", "FJORD is late");
    browser.click(".task a[href='#/banks/FJORD']");
    look(browser, "bank", "Holds trades");
    browser.click("[data-key='list waiting'] td a");
    look(browser, "trade", "FJORD would fail the test");
  }

  private void treasuryFindsTheCharge(Browser browser) throws IOException {
    browser.open(fx.address() + "#/now");
    browser.await("FJORD is late");
    browser.click("[data-page=treasury]");
    look(browser, "treasury", "Open items by age");
    browser.click("[data-key='list nostros'] a[href='#/treasury/EUR-1']");
    look(browser, "nostro", "Why the balances differ");
    assertThat(browser.text()).containsPattern("-35.00 EUR\\s+Only at the bank");

    String order =
        browser
            .run("return document.querySelector('[data-key=\"list orders\"] td .value').innerText")
            .asText();
    browser.open(fx.address() + "#/search?q=" + URLEncoder.encode(order, StandardCharsets.UTF_8));
    await()
        .atMost(DEMO_MAX)
        .until(() -> browser.run("return document.title").asText().startsWith("Search"));
    assertThat(browser.text()).containsSubsequence("Payment orders", order);
  }

  private void everyOtherPageIsAccessible(Browser browser) throws IOException {
    for (String page : List.of("windows", "files", "rejects", "disputes", "members")) {
      inspect(browser, cards, page);
    }
    for (String page : List.of("positions", "waiting", "unmatched", "banks", "defaults", "queue")) {
      inspect(browser, fx, page);
    }
  }

  private static void inspect(Browser browser, Served demo, String page) throws IOException {
    browser.open(demo.address() + "#/" + page);
    String isDrawn =
        "return !!document.querySelector('[aria-current][data-page=%s]')".formatted(page)
            + " && !document.querySelector('main h1.unseen')";
    await().atMost(DEMO_MAX).until(() -> browser.run(isDrawn).asBoolean());
    browser.inspect(PICTURES, page);
  }

  private void aListKeepsItsStateInTheAddress(Browser browser) {
    browser.click("[data-page=trades]");
    browser.await("1–25 of");
    browser.click("[data-key='state Settled']");
    await()
        .until(
            () ->
                browser
                    .run("return document.querySelector('[aria-pressed=true]').dataset.key")
                    .asText()
                    .equals("state Settled"));
    browser.click("[data-key=Next]");
    browser.await("26–50 of");
    assertThat(browser.run("return location.hash").asText())
        .isEqualTo("#/trades?trades.state=Settled&trades.page=2");
    assertThat(browser.run("return document.activeElement.textContent").asText()).isEqualTo("Next");

    browser.saveInto(folder);
    browser.press("Save as CSV");
    // The first value date alone settled 100 trades.
    await()
        .atMost(DEMO_MAX)
        .ignoreExceptions()
        .until(() -> Files.readAllLines(folder.resolve("trades.csv")).size() > 100);

    browser.type("#search input", "fjörd\uE007");
    browser.await("Fjord Bank");
  }

  private static void look(Browser browser, String picture, String text) throws IOException {
    browser.await(text);
    browser.inspect(PICTURES, picture);
  }

  @Test
  @Order(2)
  void eachTaskEndsByItsCommands() throws Exception {
    for (Served demo : List.of(cards, fx)) {
      List<JsonNode> tasks = tasks(demo);
      assertThat(tasks).hasSizeGreaterThanOrEqualTo(3);
      tasks.forEach(this::finish);
      // The network may lack the funds for the bank charge that it was just assigned.
      await()
          .atMost(DEMO_MAX)
          .until(
              () -> tasks(demo),
              left ->
                  left.stream()
                      .allMatch(task -> task.path("what").asText().startsWith("NETWORK owes")))
          .forEach(this::finish);
      await().atMost(DEMO_MAX).untilAsserted(() -> assertThat(tasks(demo)).isEmpty());
    }
    // The bank has not reported the pay-in that was just typed.
    await()
        .atMost(DEMO_MAX)
        .untilAsserted(
            () ->
                assertThat(get(fx.address() + "data/treasury/USD-1").toString())
                    .containsIgnoringCase("in transit"));
  }

  private void finish(JsonNode task) {
    for (List<String> words : ShownPage.commands(task)) {
      StringWriter written = new StringWriter();
      int exitCode = run(written, words.get(0), words.stream().skip(1).toArray(String[]::new));
      assertThat(exitCode).as(words + ": " + written).isZero();
    }
  }

  /** Without the end of the desk's day. */
  private static List<JsonNode> tasks(Served demo) throws Exception {
    JsonNode page =
        await()
            .atMost(DEMO_MAX)
            .until(() -> get(demo.address() + "data/now"), one -> one.has("tasks"));
    List<JsonNode> tasks = new ArrayList<>();
    page.path("tasks").forEach(tasks::add);
    tasks.removeIf(task -> task.path("why").asText().startsWith("The table day is not loaded"));

    return tasks;
  }

  private static JsonNode get(String address) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address)).build();
    return new ObjectMapper()
        .readTree(
            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  /** The ledger has such a decline only as a refused transfer, which no search returns. */
  @Test
  @Order(3)
  void declinesForLackOfFundsAreCounted() {
    await()
        .atMost(DEMO_MAX)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              List<JsonNode> lines = get(cards.address() + "data/now").findValues("values");
              assertThat(lines)
                  .hasSize(2)
                  .allSatisfy(line -> assertThat(line).anyMatch(count -> count.asInt() > 0));
            });
  }

  @Test
  @Order(4)
  void aDemonstrationIsServedUntilItIsEnded() throws Exception {
    String address = cards.address();
    assertThat(cards.written.toString()).contains(node.url() + "/console/");
    cards.close();

    HttpRequest again = HttpRequest.newBuilder(URI.create(address)).build();
    assertThat(HttpClient.newHttpClient().sendAsync(again, HttpResponse.BodyHandlers.discarding()))
        .failsWithin(Duration.ofSeconds(10));
  }
}
