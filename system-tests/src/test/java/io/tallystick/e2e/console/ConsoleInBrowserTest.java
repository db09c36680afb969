package io.tallystick.e2e.console;

import static io.tallystick.system.SignedBanks.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.e2e.proofs.PublicLogCase;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The console in a real Chromium, with real nodes. Writes a screenshot of every page to {@code
 * target/console}.
 */
@Tag("ci")
class ConsoleInBrowserTest extends BrowserCase {
  private static final String MARKUP = "<img src=x onerror=\\\"document.title='run'\\\">";
  private static final int SEVEN = 7;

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
      browser.run("document.querySelector('header').append(document.createElement('button'))");
      assertThat(browser.violations()).singleElement().asString().startsWith("button-name");
      browser.run("document.querySelector('header > button').remove()");
      page(base + "#/overview", "Transfers a second", "overview");
      browser.await("1,063.20");
      page(base + "#/accounts?name=card", "card:1", "accounts");
      eachKindOfTransferHasItsOwnWords(base);
      receipts(node);
      listsFilterAndSum(base);
      escrows(node, base);
      holdsAndDeclines(node, base);
      page(base + "#/batches", "verified, up to batch", "batches");
      page(base + "#/cluster", "Node 1 leads", "cluster");
      page(base + "#/approvals", "Nothing waits for approvals", "approvals");
      page(base + "#/accounts/card:1", "961.80 EUR", "account");
      browser.await("onerror=");
      assertThat(browser.run("return document.querySelectorAll('main img').length").asInt())
          .isZero();
      aRefreshKeepsTheFocus(node);
      aSavedHistoryIsWholeAndAddsUp(node);
      find("CLEAR-1", "card:1 paid shop:7");
      find("MULLER", "café-müller");
      searchTakesUserDataButNoCardNumber(base);
      assertThat(complaints()).isEmpty();
      browser.open(base + "#/now");
      browser.await("Nothing needs attention");
    }
    browser.await("The ledger does not respond. The figures are from");
    assertThat(browser.text()).contains("Batches settled").doesNotContain("Nothing needs");
    browser.open(base + "#/transfer/clear-1");
    browser.await("This page cannot be read now");
    assertThat(browser.text()).doesNotContain("The figures are", "sale-", "valid");
  }

  private void eachKindOfTransferHasItsOwnWords(String base) throws Exception {
    page(base + "#/transfer/auth-1", "Captured: 38.20", "transfer");
    browser.await("clear-1");
    page(base + "#/transfer/fx-1:usd", "Settled together: 2 transfers", "chain");
    for (List<String> words :
        List.of(
            List.of("clear-1", "signed that card:1 paid 38.20 EUR to shop:7"),
            List.of("clear-3", "signed that a:eur paid 9.00 EUR to bank"),
            List.of("undone", "Reversed"))) {
      browser.open(base + "#/transfer/" + words.get(0));
      browser.await(words.get(1));
      assertThat(browser.text()).doesNotContain("92,233");
    }
    for (List<String> words :
        List.of(
            List.of("void-2", "a hold of 7.00 EUR on a:eur for bank was released"),
            List.of("too-much", "this transfer (5.00 EUR) was refused"),
            List.of("no-hold", "this transfer (All that is held) was refused"))) {
      browser.open(base + "#/transfer/" + words.get(0));
      browser.await(words.get(1));
      assertThat(browser.text()).contains("It proves no payment").doesNotContain("Settled");
      assertThat(browser.run("return document.querySelectorAll('main .good').length").asInt())
          .isZero();
    }
  }

  private void listsFilterAndSum(String base) throws Exception {
    page(base + "#/transfers", "Reverses undone", "transfers");
    browser.type("[name=min]", "38,2\n");
    browser.await("Choose a ledger");
    browser.open(base + "#/transfers?ledger=EUR&min=38,2&max=38.20");
    browser.await("1 row");
    assertThat(firstCells()).containsExactly("clear-1");
    browser.open(base + "#/transfers?ledger=EUR&min=1.234");
    browser.await("is not an amount in EUR");
    browser.open(base + "#/transfers?code=7");
    browser.await("2 rows");
    browser.press("Amount");
    assertThat(firstCells()).containsExactly("fx-1:eur", "fx-1:usd");
    assertThat(browser.run("return location.hash").asText()).endsWith("transfers.sort=Amount");
    page(base + "#/sums?by=code&ledger=EUR", "47.20 EUR", "sums");
    // A floating-point number would end in 409.92.
    browser.open(base + "#/accounts/b:usd");
    browser.await("Balance over");
    browser.click(".chart summary");
    assertThat(browser.run("return document.querySelector('.chart td.number').innerText").asText())
        .isEqualTo("90,071,992,547,409.93");
  }

  private void escrows(TestNode node, String base) throws Exception {
    String condition = "ab".repeat(32);
    node.create(
        "/v1/transfers",
        """
        [{"id":"claim","debit_account_id":"café-müller","credit_account_id":"shop:7",
          "amount":"500000","ledger":"EUR","code":8,"flags":["pending"],"timeout":900000,
          "agent":"bank"},
         {"id":"lock","debit_account_id":"café-müller","credit_account_id":"shop:7",
          "amount":"25000","ledger":"EUR","code":8,"flags":["pending"],"timeout":3600,
          "condition":"%s"}]"""
            .formatted(condition));
    page(base + "#/escrows", "agent, owned by the operator", "escrows");
    assertThat(firstCells()).containsExactly("lock", "claim");
    page(base + "#/transfer/claim", "held for up to 900000 s, released by the agent", "escrow");
    browser.open(base + "#/transfer/lock");
    browser.await("released by the secret with the SHA-256 " + condition);
    browser.open(base + "#/accounts/café-müller");
    browser.await("Available\n-5,250.00 EUR");
  }

  private void holdsAndDeclines(TestNode node, String base) throws Exception {
    node.create(
        "/v1/accounts",
        """
        [{"id":"till","ledger":"USD","code":1,"flags":["credits_must_not_exceed_debits"]}]""");
    node.create(
        "/v1/transfers",
        """
        [{"id":"float","debit_account_id":"till","credit_account_id":"a:usd","amount":"100000",
          "ledger":"USD","code":9,"user_data_64":"77001234567"},
         {"id":"reserve","debit_account_id":"a:usd","credit_account_id":"till","amount":"30000",
          "ledger":"USD","code":9,"flags":["pending"]},
         {"id":"zero","debit_account_id":"till","credit_account_id":"a:usd","amount":"0",
          "ledger":"USD","code":9}]""");
    page(base + "#/holds", "3 rows", "holds");
    assertThat(firstCells()).containsExactly("reserve", "lock", "claim");
    browser.open(base + "#/transfers");
    browser.await("1 that moved no money is hidden");
    assertThat(firstCells()).doesNotContain("zero");
    assertThat(browser.text())
        .contains("Open hold", "Captured hold", "Voided hold", "Captured by clear-1")
        .contains("Ends the hold auth-2");
    browser.click(".extent a");
    browser.await("Hide bookkeeping");
    assertThat(firstCells()).contains("zero");

    page(base + "#/declines", "No such hold", "declines");
    assertThat(firstCells()).hasSize(2);
    node.post(
        "/v1/transfers/abandon",
        """
        {"id":"given-up","debit_account_id":"a:eur","credit_account_id":"bank","amount":"15",
         "ledger":"EUR","code":1}""");
    browser.open(base + "#/transfer/given-up");
    browser.await("Abandoned");
    assertThat(browser.text())
        .contains("15 minor units")
        .doesNotContain("ledger_not_found", "of ledger");
    browser.open(base + "#/accounts/empty");
    browser.await("Declined debits");
    assertThat(browser.text()).containsPattern("too-much\\s+Insufficient funds");
    browser.open(base + "#/accounts/till");
    browser.await("Balance\n1,000.00 USD");
    assertThat(browser.text()).contains("Available\n700.00 USD").doesNotContain("Declined debits");

    browser.type("[name=min]", "500\n");
    browser.await("1 row");
    assertThat(browser.run("return document.activeElement.name").asText()).isEqualTo("min");
  }

  private void searchTakesUserDataButNoCardNumber(String base) throws Exception {
    find("77001234567", "Transfers with this user_data_64");
    assertThat(firstCells()).containsExactly("float");
    assertThat(browser.text()).contains("It cannot search notes");
    browser.inspect(PICTURES, "search");

    browser.run("performance.clearResourceTimings()");
    find("4111-1111-1111-1111", "This looks like a card number");
    String sent = "performance.getEntriesByType('resource').map(one => one.name).join()";
    assertThat(browser.run("return location.href + document.title + " + sent).asText())
        .contains(base, "/v1/transfers/lookup")
        .doesNotContain("4111");
  }

  private void aRefreshKeepsTheFocus(TestNode node) throws Exception {
    browser.run("[...document.links].find(link => link.innerText === 'top-up').focus()");
    node.create("/v1/transfers", transfer("late", "card:1", "shop:7"));
    browser.await("961.75 EUR");
    assertThat(browser.run("return document.activeElement.innerText").asText()).isEqualTo("top-up");
  }

  /** The history has more rows than the largest page of the API. */
  private void aSavedHistoryIsWholeAndAddsUp(TestNode node) throws Exception {
    node.create(
        "/v1/transfers",
        IntStream.range(0, 1_100)
            .mapToObj(number -> transfer("sale-" + number, "card:1", "shop:7"))
            .collect(Collectors.joining(",", "[", "]")));
    browser.saveInto(folder);
    browser.click("[data-key='list history'] [data-key=save]");
    Path file = folder.resolve("history.csv");
    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> file.toFile().length() > 0);
    List<String> lines = Files.readAllLines(file);
    assertThat(lines).hasSize(1 + 1_104);
    assertThat(
            lines.stream()
                .skip(1)
                .map(line -> line.split(",")[3])
                .filter(amount -> !amount.isEmpty())
                .map(BigDecimal::new)
                .reduce(BigDecimal.ZERO, BigDecimal::add))
        .isEqualByComparingTo("906.75");
  }

  /** A browser has six connections to a server, and each open stream takes one. */
  @Test
  void seven_tabs_show_new_batches() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      settle(node);
      for (int tab = 1; tab <= SEVEN; tab++) {
        browser.openTab();
        browser.open(node.url() + "/console/#/batches");
        browser.await("verified, up to batch");
      }
      String before = browser.text();
      node.create("/v1/transfers", transfer("late", "card:1", "shop:7"));
      Awaitility.await()
          .untilAsserted(
              () -> assertThat(browser.text()).isNotEqualTo(before).contains("verified"));
      browser.open(node.url() + "/console/#/overview");
      browser.await("Transfers a second");
    }
  }

  /** A receipt from the command line is also valid here, and a forged one is detected. */
  private void receipts(TestNode node) throws Exception {
    Path receipt = folder.resolve("payment.tlog-proof");
    Ran ran = node.client("transfer", "show", "clear-1", "--receipt", receipt.toString());
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    browser.click("[data-page=receipts]");
    browser.await("Drop a receipt");
    browser.type(".receipt", receipt.toString());
    browser.await("payment.tlog-proof is valid: paid");
    String text = Files.readString(receipt);
    Path forged = folder.resolve("forged.tlog-proof");
    int index = text.indexOf("\nindex ") + "\nindex ".length();
    Files.writeString(forged, text.substring(0, index) + "1" + text.substring(index));
    browser.type(".receipt", forged.toString());
    browser.await("forged.tlog-proof is not valid");
    Files.writeString(forged, text);
    browser.type(".receipt", forged.toString());
    browser.await("forged.tlog-proof is valid: paid");
    Files.writeString(forged, text.replace("\nindex ", "\nindex 1"));
    browser.type(".receipt", forged.toString());
    browser.await("forged.tlog-proof is not valid");
    browser.inspect(PICTURES, "receipt");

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
         {"id":"a:eur","ledger":"EUR","code":1}, {"id":"b:usd","ledger":"USD","code":1},
         {"id":"café-müller","ledger":"EUR","code":1},
         {"id":"empty","ledger":"EUR","code":1,"flags":["debits_must_not_exceed_credits"]}]""");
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
         {"id":"auth-3","debit_account_id":"a:eur","credit_account_id":"bank","amount":"900",
          "ledger":"EUR","code":2,"flags":["pending"]},
         {"id":"clear-3","pending_id":"auth-3","flags":["post_pending_transfer"]},
         {"id":"undone","debit_account_id":"a:eur","credit_account_id":"bank","amount":"300",
          "ledger":"EUR","code":3,"user_data_64":"77"},
         {"id":"large","debit_account_id":"a:usd","credit_account_id":"b:usd",
          "amount":"9007199254739908","ledger":"USD","code":4},
         {"id":"fx-1:eur","debit_account_id":"bank","credit_account_id":"shop:7","amount":"1000",
          "ledger":"EUR","code":7,"flags":["linked"]},
         {"id":"fx-1:usd","debit_account_id":"a:usd","credit_account_id":"b:usd","amount":"1085",
          "ledger":"USD","code":7}]"""
            .formatted(MARKUP));
    node.post("/v1/transfers/undone/reverse", "{}");
    node.post(
        "/v1/transfers",
        """
        [{"id":"too-much","debit_account_id":"empty","credit_account_id":"bank","amount":"500",
          "ledger":"EUR","code":1},
         {"id":"no-hold","pending_id":"unknown","flags":["post_pending_transfer"]}]""");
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
      browser.await("This ledger requires signed requests");
      browser.inspect(PICTURES, "key");
      browser.type(".keyfile", key.toString());
      page(base + "#/now", "Transfer pay waits for approval", "now-approval");
      page(base + "#/approvals", "0.05", "approval");
      assertThat(browser.text())
          .contains("Payee\nmain", "bank-a, key " + KeyIds.text(maker.key.id()));
      browser.press("Approve");
      browser.await("An approval cannot be withdrawn.");
      assertThat(maker.get("/v1/transfers/pay").statusCode()).isEqualTo(404);
      browser.press("Sign the approval");
      browser.await("Approved, and settled.");
      assertThat(maker.get("/v1/transfers/pay").statusCode()).isEqualTo(200);

      String second = policy.formatted(1, approvers, 700_00);
      assertThat(maker.post("/v1/accounts/vault/policy", second).statusCode()).isEqualTo(202);
      browser.await("Change of the policy");
      assertThat(browser.text()).contains("700.00", approver);
      approve();
      browser.await("Approved, and in effect.");
      aDeclineEndsTheRequest(maker);
      try (LedgerClient operator = banks.operator().ledger()) {
        operator.participants().setCap("bank-a", "EUR", OptionalLong.of(1_234_500));
      }
      page(base + "#/positions", "12,345.00", "positions");
      assertThat(browser.text()).contains("bank-a plc", "Within its cap");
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
      browser.await("This ledger requires signed requests");
      Path onlyApproves = folder.resolve("carol.pem");
      KeyFile.write(onlyApproves, carol.key);
      browser.type(".keyfile", onlyApproves.toString());
      browser.open(base + "#/approvals");
      browser.await("invoice 18 Signed by its digest");
      assertThat(browser.text()).contains("0.05 EUR", "Payee\nmain", "pay-2 Not signed");
      approve();
      browser.await("Approved, and settled.");
    }
  }

  private void approve() {
    browser.press("Approve");
    browser.press("Sign the approval");
  }

  private void aDeclineEndsTheRequest(SignedClient maker) throws Exception {
    String escrow =
        transfer("doubtful", "vault", "main")
            .replace(
                "}",
                ",\"flags\":[\"pending\"],\"timeout\":3600,\"agent\":\"main\","
                    + "\"note\":\"+1 \\u202e00.001\"}");
    assertThat(maker.post("/v1/transfers", escrow).statusCode()).isEqualTo(202);
    browser.await("Escrow for 1 h, released by the agent main");
    assertThat(browser.text()).contains("+1 <U+202E>00.001");
    browser.press("Decline");
    browser.press("Decline for good");
    browser.await("Declined. The request has ended.");
    browser.await("Nothing waits for approvals");
    assertThat(maker.post("/v1/transfers", escrow).body()).contains("request_declined");
  }

  /**
   * The browser also reports the 401 that makes the page ask for a key, and the 404 of a search for
   * something that need not exist, such as a reversal.
   */
  private List<String> complaints() {
    return browser.complaints().stream()
        .filter(text -> !text.matches(".*/v1/.* status of 40[14].*"))
        .toList();
  }
}
