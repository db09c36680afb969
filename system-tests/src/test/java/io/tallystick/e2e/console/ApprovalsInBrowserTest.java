package io.tallystick.e2e.console;

import static io.tallystick.system.SignedBanks.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a member's approvers read in the console, at a guarded account without funds. */
@Tag("ci")
class ApprovalsInBrowserTest extends BrowserCase {
  private static final String UUID = "6ba7b810-9dad-11d1-80b4-00c04fd430c8";
  private static final String LONG_NAME = "suppliers:northern-region:0001:settlement";

  private TestNode node;
  private String base;
  private SignedBanks banks;
  private SignedClient maker;
  private SignedClient reader;
  private SignedClient approver;

  @BeforeEach
  void startNode() throws Exception {
    SigningKey root = SigningKey.generate();
    node = TestNode.in(folder.resolve("data")).signed(root).embed();
    base = node.url() + "/console/";
    banks = new SignedBanks(new SignedClient(node.url(), root));
    maker = banks.participant("bank-a", "submit", "read", "admin", "approve");
    reader = banks.key("bank-a", "read", "approve");
    approver = banks.key("bank-a", "approve");
    banks.open(maker, banks.participant("bank-b", "submit", "read"));
    String accounts =
        """
        [{"id":"vault","ledger":"EUR","code":1,"flags":["guarded","debits_must_not_exceed_credits"]},
         {"id":"17","ledger":"EUR","code":1}, {"id":"%s","ledger":"EUR","code":1},
         {"id":"%s","ledger":"EUR","code":1}]""";
    post("/v1/accounts", accounts.formatted(UUID, LONG_NAME), 200);
    post("/v1/accounts/vault/policy", policy(0, ""), 200);
  }

  @AfterEach
  void stopNode() throws Exception {
    if (node != null) {
      node.close();
    }
  }

  private String policy(int version, String more) {
    return "{\"version\":%d,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"]%s}"
        .formatted(version, KeyIds.text(reader.key.id()), KeyIds.text(approver.key.id()), more);
  }

  private void post(String path, String json, int status) throws Exception {
    var response = maker.post(path, json);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
  }

  private static String with(String transfer, String fields) {
    return transfer.replace("}", "," + fields + "}");
  }

  private void signIn(SignedClient person, String page) throws Exception {
    browser.open(base + page);
    browser.reload();
    Path key = folder.resolve(KeyIds.text(person.key.id()) + ".pem");
    browser.type(".keyfile", (Files.exists(key) ? key : person.writeKey(key)).toString());
    browser.await("Close key");
  }

  private String card(int number) {
    return browser
        .run("return document.querySelectorAll('.todo')[%d].innerText".formatted(number - 1))
        .asText();
  }

  private void approve(int number) {
    String button = ".todo:nth-of-type(%d) [data-key='%s']:enabled";
    browser.click(button.formatted(number, "Approve"));
    browser.click(button.formatted(number, "Sign the approval"));
  }

  @Test
  void a_card_shows_every_signed_term_exactly() throws Exception {
    String terms =
        """
        ,"transfer_max":"70001","approvals_above":"1234","approval_seconds":5430,
        "windows":[{"seconds":9000,"amount_max":"100000","count_max":"7"}],
        "counterparties":["17","%s"],"key_names":{"%s":"Bob"}""";
    post(
        "/v1/accounts/vault/policy",
        policy(1, terms.formatted(UUID, KeyIds.text(reader.key.id()))),
        202);
    String hold =
        """
        "flags":["pending","closing_debit"],"timeout":90061,"user_data_128":"255",
        "user_data_64":"18446744073709551615","user_data_32":32""";
    post("/v1/transfers", with(transfer("hold", "vault", LONG_NAME), hold), 202);
    String sweep = with(transfer("sweep", "vault", "17"), "\"flags\":[\"balancing_debit\"]");
    post("/v1/transfers", sweep.replace("\"5\"", "\"" + Long.MAX_VALUE + "\""), 202);
    String chain =
        "[%s,%s]"
            .formatted(
                with(
                    transfer("leg-1", "vault", UUID), "\"flags\":[\"linked\",\"balancing_debit\"]"),
                with(transfer("leg-2", "vault", LONG_NAME), "\"user_data_64\":\"4711\""));
    post("/v1/transfers", chain, 202);

    signIn(reader, "#/approvals");
    browser.await("2 linked transfers");
    assertThat(card(1))
        .contains(
            "Version\n2",
            "Frozen\nno",
            "Largest transfer\n700.01 EUR",
            "In any 2 h 30 min\nat most 1,000.00 EUR, in at most 7 transfers",
            "\n17\n",
            UUID,
            "A transfer needs\n1 approval",
            "above 12.34 EUR",
            "A change of the policy needs\n1 approval",
            "A request expires after\n1 h 30 min 30 s",
            KeyIds.text(approver.key.id()),
            KeyIds.text(reader.key.id()) + ": Bob");
    assertTransferTerms();
    browser.inspect(PICTURES, "terms");
    browser.resize(1_360, 2_200, false);
    browser.screenshot(PICTURES.resolve("terms-all.png"));

    signIn(approver, "#/approvals");
    browser.await("2 linked transfers");
    assertThat(card(1)).contains("Largest transfer\n70,001 minor units");
    assertTransferTerms();
  }

  private void assertTransferTerms() {
    assertThat(card(2))
        .contains(
            "Hold for 1 d 1 h 1 min 1 s, and closes the payer's account",
            "Payee\n" + LONG_NAME,
            "Id\n" + Id.parse("hold", "bank-a").toHex(),
            "User data 128\n0x000000000000000000000000000000ff",
            "User data 64\n18446744073709551615",
            "User data 32\n32");
    assertThat(card(3))
        .contains("Amount\nall that is available", "Payee\n17")
        .doesNotContain("92,");
    assertThat(card(4))
        .contains("all that is available, up to 0.05 EUR", UUID, LONG_NAME, "User data 64 4711");
  }

  @Test
  void a_chain_whose_rival_has_settled_is_out_of_date() throws Exception {
    String guarded = with(transfer("step", "vault", "17"), "\"flags\":[\"linked\"]");
    post("/v1/transfers", "[%s,%s]".formatted(guarded, transfer("matter", "17", UUID)), 202);
    signIn(reader, "#/approvals");
    browser.await("2 linked transfers");
    assertThat(card(1)).doesNotContain("out of date");

    post("/v1/transfers", transfer("matter", UUID, "17"), 200);

    browser.await("It is out of date");
  }

  @Test
  void a_result_stays_on_its_card_and_in_the_past_requests() throws Exception {
    for (String id : new String[] {"first", "second", "third"}) {
      post("/v1/transfers", transfer(id, "vault", "main"), 202);
    }
    signIn(reader, "#/approvals");
    approve(2);
    browser.await("No longer waiting");
    assertThat(card(2))
        .contains("second", "Approved, but refused: insufficient funds (exceeds_credits)")
        .contains("submit the transfer again under a new id, for new approvals");
    assertThat(card(1) + card(3)).doesNotContain("refused", "No longer");
    browser.run("document.querySelectorAll('.todo')[1].scrollIntoView()");
    browser.inspect(PICTURES, "refused");

    String fund = transfer("fund", "@/reserve", "@bank-a/vault");
    banks.operator().post("/v1/accounts", "{\"id\":\"reserve\",\"ledger\":\"EUR\",\"code\":1}");
    assertThat(banks.operator().result("/v1/transfers", fund)).isEqualTo("created");
    browser.run(
        """
        const real = window.fetch;
        window.fetch = (url, request) => {
          if (request.method !== 'POST' || !url.pathname.includes('/approvals/')) return real(url, request);
          window.fetch = real;
          return Promise.reject(new TypeError('offline'));
        };""");
    approve(3);
    browser.await("It is unknown whether the request was approved");
    assertThat(card(3)).contains("third", "It is unknown");
    approve(3);
    browser.await("Approved, and settled.");
    assertThat(card(3)).contains("third", "Approved, and settled.");
    assertThat(browser.text()).doesNotContain("It is unknown");
    browser.click(".todo:nth-of-type(2) [data-key=Close]");
    assertThat(card(2)).contains("third");

    page(base + "#/requests", "insufficient funds", "past-requests");
    assertThat(browser.text())
        .containsPattern("0\\.05 EUR\\s+third\\s+vault")
        .containsPattern("0\\.05 EUR\\s+second\\s+vault");
    browser.type("[name=account]", "no such\n");
    browser.await("Account: \"no such\" is not accepted");

    signIn(approver, "#/requests");
    browser.await("Your key cannot list accounts");
    assertThat(browser.text()).contains("third");

    signIn(reader, "#/approvals");
    approve(1);
    browser.await("No longer waiting");
    browser.resize(1_280, 900, false);
    browser.open(base + "#/requests");
    browser.await("3 rows");
    assertThat(browser.text()).containsSubsequence("first", "third", "second", "insufficient");
    String hidden =
        "const it = document.querySelector('.wide'); return it.scrollWidth - it.clientWidth";
    assertThat(browser.run(hidden).asInt()).isZero();
    browser.screenshot(PICTURES.resolve("past-requests-1280.png"));
  }

  @Test
  void a_key_without_the_role_reads_requests_and_is_not_asked_to_approve() throws Exception {
    for (int number = 1; number <= 6; number++) {
      post("/v1/transfers", transfer("req-" + number, "vault", "main"), 202);
    }
    signIn(banks.key("bank-a", "submit", "read", "admin"), "#/now");
    browser.await("1 more request waits for approval");
    assertThat(browser.text()).contains("Read it here").doesNotContain("approve or decline");
    browser.open(base + "#/transfer/req-1");
    browser.await("Nothing is booked yet. It has 0 of 1 approvals at vault.");
    browser.click(".heading .button");
    browser.await("it lacks the role approve");
    assertThat(card(1)).contains("req-1").doesNotContain("Approve", "Decline");

    signIn(banks.participant("audit", "auditor"), "#/approvals");
    browser.await("it lacks the role approve");
    signIn(reader, "#/now");
    browser.await("approve or decline it here");
  }

  @Test
  void a_chain_is_called_a_refund_only_with_a_derived_marker() throws Exception {
    String pay = transfer("sale", "main", "@bank-a/vault");
    assertThat(banks.key("bank-b", "submit").result("/v1/transfers", pay)).isEqualTo("created");
    post(
        "/v1/transfers/@bank-b%2Fsale/reverse", "{\"reversal_id\":\"part\",\"amount\":\"2\"}", 202);
    Id sale = Id.parse("sale", "bank-b");
    String names = "\"user_data_128\":\"%s\"";
    String part =
        with(
            transfer("other", "vault", "@bank-b/main"),
            "\"flags\":[\"linked\"]," + names.formatted(sale.toHex()));
    String marker =
        with(
            transfer("look-alike", "vault", "@bank-b/main").replace("\"5\"", "\"0\""),
            names.formatted(Id.parse("other", "bank-a").toHex()));
    post("/v1/transfers", "[" + part + "," + marker + "]", 202);

    signIn(reader, "#/approvals");
    browser.await("2 linked transfers");
    assertThat(card(1))
        .containsPattern("0.02 EUR, a refund of \\S*sale")
        .contains("Refund of the transfer", "Marker of the refund")
        .doesNotContain("Payment");
    assertThat(card(2)).contains("Payment").doesNotContainIgnoringCase("refund");
    browser.inspect(PICTURES, "refund");
    approve(1);
    browser.await("Approved, and settled.");
    browser.open(base + "#/requests");
    browser.await("Refund of ");
  }

  @Test
  void accounts_and_requests_are_found_and_shown_by_their_names() throws Exception {
    post("/v1/transfers", transfer("invoice-4711", "vault", "main"), 202);
    post("/v1/transfers", transfer("4712", "vault", "main"), 202);
    String pay = transfer("pay", "17", UUID);
    assertThat(maker.result("/v1/transfers", pay)).isEqualTo("created");

    signIn(reader, "#/now");
    browser.await("Newest transfers");
    assertThat(browser.text())
        .containsPattern("Payment\\s+17\\s+6ba7b810")
        .doesNotContain("Batches settled", "Open holds");
    browser.inspect(PICTURES, "now-member");
    browser.open(base + "#/transfer/pay");
    browser.await("signed that @bank-a/17 paid 0.05 EUR to @bank-a/" + UUID);
    browser.open(base + "#/sums?by=debit_account");
    browser.await("1 row");
    assertThat(firstCells()).containsExactly("17");
    find("17", "Held to pay");
    assertThat(browser.run("return document.querySelector('h1').innerText").asText())
        .isEqualTo("17");
    find("9dad-11d1", "9dad-11d1\nAccounts");
    find("@bank-a/ma", "@bank-a/ma\nAccounts");
    assertThat(firstCells()).containsExactly("main");
    find("4712", "Waiting for approval");
    find("@bank-a/invoice", "invoice-4711");
    browser.inspect(PICTURES, "search-waiting");
    browser.click("[data-key='list waiting'] td a");
    browser.await("All waiting requests");
    assertThat(browser.text()).contains("invoice-4711").doesNotContain("4712 Not signed");

    signIn(banks.operator(), "#/now");
    browser.await("Batches settled");
    page(base + "#/accounts?name=@bank-a/", "5 rows", "accounts-of-member");
    assertThat(firstCells()).contains("@bank-a/main", "@bank-a/17");
    browser.open(base + "#/accounts?name=@bank-b/m");
    browser.await("1 row");
    assertThat(firstCells()).containsExactly("@bank-b/main");

    try (LedgerClient operator = banks.operator().ledger()) {
      operator.participants().setCap("bank-b", "EUR", OptionalLong.of(0));
    }
    browser.open(base + "#/positions");
    browser.await("bank-b plc");
    assertThat(browser.text()).containsPattern("bank-b plc\\s+0.00\\s+EUR\\s+No headroom\\s+0.00");
  }

  @Test
  void a_corrected_key_file_is_read_when_it_is_chosen_again() throws Exception {
    Path key = Files.writeString(folder.resolve("key.pem"), "no key");
    browser.open(base);
    browser.type(".keyfile", key.toString());
    browser.await("key.pem: ");
    Files.write(key, Files.readAllBytes(reader.writeKey(folder.resolve("real.pem"))));
    browser.type(".keyfile", key.toString());
    browser.await("Nothing needs attention");
  }
}
