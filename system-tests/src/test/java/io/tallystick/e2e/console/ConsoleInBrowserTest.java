package io.tallystick.e2e.console;

import static io.tallystick.system.SignedBanks.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.e2e.proofs.PublicLogCase;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Browser;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console in a real Chromium, with real nodes. Writes a screenshot of every page to {@code
 * target/console}.
 */
class ConsoleInBrowserTest {
  private static final Path PICTURES = Path.of("target", "console");
  private static final String MARKUP = "<img src=x onerror=\\\"document.title='run'\\\">";
  private static final int NARROW = 360;
  private static final int SEVEN = 7;

  @TempDir Path folder;
  private Browser browser;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the console is not tested in a browser");
    browser = Browser.start(folder.resolve("profile"));
    browser.resize(1_100, 800, false);
  }

  @AfterEach
  void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void every_page_shows_what_the_ledger_holds_and_its_age_once_that_is_away() throws Exception {
    String base;
    try (TestNode node =
        TestNode.in(folder.resolve("data"))
            .set(Map.of("console.title", "Test <b>system</b>"))
            .embed()) {
      base = node.url() + "/console/";
      settle(node);
      browser.open(base);
      page(base + "#/now", "Nothing needs attention", "now");
      browser.await("Test <b>system</b>");
      page(base + "#/overview", "transfers a second", "overview");
      browser.await("1,048.20");
      page(base + "#/accounts?name=card", "card:1", "accounts");
      page(base + "#/transfer/auth-1", "Captured: 38.20", "transfer");
      browser.await("clear-1");
      browser.await("The receipt is valid");
      receipts(node);
      browser.open(base + "#/transfer/void-2");
      browser.await("signed a record of 7.00 EUR from a:eur to bank");
      page(base + "#/transfer/fx-1:usd", "Settled together: 2 transfers", "chain");
      page(base + "#/batches", "links hold, up to batch", "batches");
      page(base + "#/cluster", "Node 1 leads", "cluster");
      page(base + "#/approvals", "Nothing waits for approvals", "approvals");
      page(base + "#/accounts/card:1", "961.80 EUR", "account");
      browser.await("onerror=");
      assertThat(browser.run("return document.querySelectorAll('main img').length").asInt())
          .isZero();
      node.create("/v1/transfers", transfer("late", "card:1", "shop:7"));
      browser.await("961.75 EUR");
      find("clear-1", "capture of a hold");
      assertThat(browser.complaints()).isEmpty();
      browser.open(base + "#/accounts/card:1");
      browser.await("961.75 EUR");
    }
    browser.await("The ledger does not respond. The figures are");
    assertThat(browser.text()).contains("961.75 EUR");
  }

  /** A browser has six connections to a server, and each open stream takes one. */
  @Test
  void seven_tabs_show_new_batches() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      settle(node);
      for (int tab = 1; tab <= SEVEN; tab++) {
        browser.openTab();
        browser.open(node.url() + "/console/#/batches");
        browser.await("links hold, up to batch");
      }
      String before = browser.text();
      node.create("/v1/transfers", transfer("late", "card:1", "shop:7"));
      Awaitility.await()
          .untilAsserted(() -> assertThat(browser.text()).isNotEqualTo(before).contains("hold"));
      browser.open(node.url() + "/console/#/overview");
      browser.await("transfers a second");
    }
  }

  /** A receipt from the command line is also valid here, and a forged one is detected. */
  private void receipts(TestNode node) throws Exception {
    Path receipt = folder.resolve("payment.tlog-proof");
    Ran ran = node.client("transfer", "clear-1", "--receipt", receipt.toString());
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    browser.type(".receipt", receipt.toString());
    browser.await("payment.tlog-proof is valid: paid");
    String text = Files.readString(receipt);
    Path forged = folder.resolve("forged.tlog-proof");
    int index = text.indexOf("\nindex ") + "\nindex ".length();
    Files.writeString(forged, text.substring(0, index) + "1" + text.substring(index));
    browser.type(".receipt", forged.toString());
    browser.await("forged.tlog-proof is not valid");
    browser.screenshot(PICTURES.resolve("receipt.png"));

    VerifierKey mlDsa = PublicLogCase.keys(node).get(1);
    NoteSignature zeros = new NoteSignature(mlDsa.name(), mlDsa.keyId(), new byte[8 + 2_420]);
    Path unsigned = folder.resolve("unsigned.tlog-proof");
    Files.writeString(
        unsigned, text.substring(0, text.indexOf('\u2014')) + SignedNote.write(List.of(zeros)));
    browser.type(".receipt", unsigned.toString());
    browser.await("unsigned.tlog-proof: cannot decide");
    assertThat(browser.run("return document.querySelector('.drop').innerText").asText())
        .doesNotContain("38.20", "Signed by", "is valid");
  }

  private static void settle(TestNode node) throws Exception {
    node.create("/v1/ledgers", "[{\"code\":\"EUR\"},{\"code\":\"USD\"}]");
    node.create(
        "/v1/accounts",
        """
        [{"id":"bank","ledger":"EUR","code":1}, {"id":"card:1","ledger":"EUR","code":10},
         {"id":"shop:7","ledger":"EUR","code":20}, {"id":"a:usd","ledger":"USD","code":1},
         {"id":"a:eur","ledger":"EUR","code":1}, {"id":"b:usd","ledger":"USD","code":1}]""");
    node.create(
        "/v1/transfers",
        """
        [{"id":"top-up","debit_account_id":"bank","credit_account_id":"card:1","amount":"100000",
          "ledger":"EUR","code":1,"note":"%s"},
         {"id":"auth-1","debit_account_id":"card:1","credit_account_id":"shop:7","amount":"4000",
          "ledger":"EUR","code":2,"flags":["pending"],"timeout":3600},
         {"id":"clear-1","pending_id":"auth-1","amount":"3820","flags":["post_pending_transfer"]},
         {"id":"auth-2","debit_account_id":"a:eur","credit_account_id":"bank","amount":"700",
          "ledger":"EUR","code":2,"flags":["pending"]},
         {"id":"void-2","pending_id":"auth-2","flags":["void_pending_transfer"]},
         {"id":"fx-1:eur","debit_account_id":"bank","credit_account_id":"shop:7","amount":"1000",
          "ledger":"EUR","code":7,"flags":["linked"]},
         {"id":"fx-1:usd","debit_account_id":"a:usd","credit_account_id":"b:usd","amount":"1085",
          "ledger":"USD","code":7}]"""
            .formatted(MARKUP));
  }

  /**
   * Opens a page, waits for a text, and takes two screenshots: wide, and narrow with the dark
   * theme.
   */
  private void page(String url, String text, String name) throws Exception {
    browser.open(url);
    browser.await(text);
    browser.screenshot(PICTURES.resolve(name + ".png"));
    browser.resize(NARROW, 800, true);
    assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
        .as(name + " on a narrow screen")
        .isLessThanOrEqualTo(NARROW);
    browser.screenshot(PICTURES.resolve(name + "-narrow.png"));
    browser.resize(1_100, 800, false);
  }

  /** Types into the search field, using only the keyboard. */
  private void find(String text, String shown) {
    browser.type("#search input", text + "\n");
    browser.await(shown);
  }

  @Test
  void a_person_approves_what_the_page_read_from_the_signed_bytes() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestNode node = TestNode.in(folder.resolve("data")).signed(root).embed()) {
      SignedBanks banks = new SignedBanks(new SignedClient(node.url(), root));
      SignedClient maker = banks.participant("bank-a", "submit", "read", "admin", "approve");
      SignedClient bob = banks.key("bank-a", "read", "approve");
      SignedClient carol = banks.key("bank-a", "approve");
      banks.open(maker);
      maker.result(
          "/v1/accounts",
          "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}");
      String policy =
          "{\"version\":%d,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\"],"
              + "\"counterparties\":[\"main\"],\"transfer_max\":\"%d\"}";
      String approver = KeyIds.text(bob.key.id());
      String approvers = approver + "\",\"" + KeyIds.text(carol.key.id());
      String first = policy.formatted(0, approvers, 500);
      assertThat(maker.post("/v1/accounts/vault/policy", first).statusCode()).isEqualTo(200);
      String pay = transfer("pay", "vault", "main");
      assertThat(maker.post("/v1/transfers", pay).statusCode()).isEqualTo(202);

      Path key = folder.resolve("bob.pem");
      KeyFile.write(key, bob.key);
      String base = node.url() + "/console/";
      browser.open(base);
      browser.await("This ledger takes signed requests");
      browser.screenshot(PICTURES.resolve("key.png"));
      browser.type(".keyfile", key.toString());
      page(base + "#/now", "Transfer pay waits for approval", "now-approval");
      page(base + "#/approvals", "0.05", "approval");
      browser.await("main");
      browser.click("button.main");
      browser.await("Approved, and settled.");
      assertThat(maker.get("/v1/transfers/pay").statusCode()).isEqualTo(200);

      String second = policy.formatted(1, approvers, 700_00);
      assertThat(maker.post("/v1/accounts/vault/policy", second).statusCode()).isEqualTo(202);
      browser.await("Change of the policy");
      assertThat(browser.text()).contains("700.00", approver);
      browser.click("button.main");
      browser.await("Approved, and in force.");
      browser.open(base + "#/accounts");
      browser.await("vault");
      assertThat(complaints()).isEmpty();

      // The first 16 bytes of the note's SHA-256.
      String other =
          transfer("pay-2", "vault", "main")
              .replace(
                  "}",
                  ",\"note\":\"invoice 18\","
                      + "\"user_data_128\":\"0x596c9612a5988d56dcc4ff1891876b74\"}");
      assertThat(maker.post("/v1/transfers", other).statusCode()).isEqualTo(202);
      browser.click("#key button");
      browser.await("This ledger takes signed requests");
      Path onlyApproves = folder.resolve("carol.pem");
      KeyFile.write(onlyApproves, carol.key);
      browser.type(".keyfile", onlyApproves.toString());
      browser.open(base + "#/approvals");
      browser.await("5 minor units of ledger 978");
      browser.await("Note, signed by its digest");
      browser.click("button.main");
      browser.await("Approved, and settled.");
    }
  }

  /** The browser also reports the 401 response that makes the page ask for a key. */
  private List<String> complaints() {
    return browser.complaints().stream().filter(text -> !text.contains("401")).toList();
  }
}
