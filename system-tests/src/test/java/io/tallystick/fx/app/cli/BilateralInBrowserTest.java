package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.client.LedgerClient;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Browser;
import io.tallystick.system.TestClock;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anna and Ben finish the tutorial's tasks at a bank's own desk, each in a tab. */
@Tag("programs")
class BilateralInBrowserTest {
  private static final Pattern ADDRESS = Pattern.compile("console: (http://\\S+)");
  private static final Path EXAMPLES = Path.of("..", "examples", "bilateral");
  private static final String WAITS = "It waits for a second person, who finds it on this page.";
  private static final String MORE_WAIT = "Only the oldest requests for approval are shown.";
  private static final int PAGE_REQUESTS_MAX = 100;

  @TempDir Path folder;

  @Test
  void aButtonsRequestIsApprovedWithASecondKey() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    // A request for tables has three rows, so the default leaves room for less than a page of them.
    Map<String, String> room = Map.of("accounts.guarded.approvals-waiting-max", "512");
    try (SignedDesk desk = SignedDesk.start(folder, TestClock.start(), room);
        Browser browser = Browser.start(folder.resolve("profile"))) {
      prepare(desk);
      StringWriter log = new StringWriter();
      Thread serving = new Thread(() -> desk.run(log, "serve", "--console", "0"), "fx serve");
      serving.start();
      try {
        await().atMost(Duration.ofMinutes(1)).until(() -> ADDRESS.matcher(log.toString()).find());
        String pages = ADDRESS.matcher(log.toString()).results().findFirst().orElseThrow().group(1);
        OperatorTab anna = new OperatorTab(browser, folder.resolve("anna.pem"));
        OperatorTab ben = new OperatorTab(browser, folder.resolve("ben.pem"));
        anna.open(pages);
        ben.open(pages);
        anna.awaitText("Net not agreed: B/N260107-1");
        assertThat(browser.text()).contains("Counterparties").doesNotContain("Defaults");
        anna.look("bilateral");

        anna.press("Select these rows");
        anna.awaitText("Clear the selection");
        anna.begin("Affirm A/T2");
        anna.press("Continue");
        anna.sign("A/T2", WAITS);
        ben.press("Approve");
        browser.click("dialog [data-key=terms] summary");
        ben.awaitText("Payer\ncontrol");
        ben.look("terms");
        ben.press("Back");
        ben.approve("A/T2");
        anna.press("Clear the selection");
        anna.awaitText("Nostro short: EUR-1");

        anna.begin("Agree B/N260107-1");
        anna.press("Continue");
        anna.sign("B/N260107-1", WAITS);
        ben.approve("B/N260107-1");
        anna.awaitText("Exposure limit: B");
        anna.awaitText("Cut-off: 2026-11-19 00:59 CET");
        assertThat(browser.text())
            .containsSubsequence("Cash that each", "Payment run ", "Select these rows");

        assertThat(browser.text()).doesNotContain(MORE_WAIT);
        requestMoreThanAPage(desk);
        anna.awaitText(MORE_WAIT);
      } finally {
        serving.interrupt();
        serving.join();
      }
    }
  }

  /** Each new limit is a request of its own. */
  private void requestMoreThanAPage(SignedDesk desk) throws IOException {
    Path tables = Files.createDirectory(folder.resolve("limits"));
    String members = Files.readString(EXAMPLES.resolve("tables/members.csv"));
    for (int request = 0; request <= PAGE_REQUESTS_MAX; request++) {
      String limit = Integer.toString(3_000_000 + request);
      Files.writeString(tables.resolve("members.csv"), members.replace("2000000", limit));
      assertThat(desk.run(new StringWriter(), "table", "import", tables.toString())).isEqualTo(4);
    }
  }

  private void prepare(SignedDesk desk) throws IOException {
    KeyFile.write(folder.resolve("ben.pem"), desk.ben);
    try (LedgerClient ledger = desk.client(desk.anna)) {
      // This creates the account control, and is refused until that has a policy.
      desk.run(new StringWriter(), "table", "import", EXAMPLES.resolve("tables").toString());
      ControlPolicy.askNobody(ledger);
      run(desk, "table", "tables");
      run(desk, "trade", "trades.csv");
      run(desk, "trade", "b-confirmation.mt300");
      SignedDesk.post(
          ledger,
          "/v1/accounts/control/policy",
          "{\"version\":1,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"]}"
              .formatted(KeyIds.text(desk.anna.id()), KeyIds.text(desk.ben.id())));
    }
  }

  private static void run(SignedDesk desk, String noun, String example) {
    StringWriter written = new StringWriter();
    assertThat(desk.run(written, noun, "import", EXAMPLES.resolve(example).toString()))
        .as(written::toString)
        .isZero();
  }
}
