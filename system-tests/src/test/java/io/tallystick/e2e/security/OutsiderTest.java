package io.tallystick.e2e.security;

import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a participant learns about others from cursors and refusals, and the remedies. */
@Tag("ci")
class OutsiderTest {
  @TempDir static Path data;

  private static TestNode node;
  private static SignedClient operator;
  private static SignedClient bank;
  private static SignedClient holder;
  private static SignedClient outsider;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(data).signed().embed();
    operator = node.operator();
    bank = node.banks().participant("bank", "submit", "read", "admin");
    holder = node.banks().participant("holder", "submit", "read");
    outsider = node.banks().participant("outsider", "submit", "read", "admin");
    node.banks().open(bank, holder, outsider);
    created(operator, "/v1/ledgers", "{'code':'CLUB','id':30002,'scale':3,'registrar':'bank'}");
    open(bank, "share", "CLUB", ",'owner':'holder'");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void created(SignedClient by, String path, String row) throws Exception {
    assertThat(by.result(path, row.replace('\'', '"'))).isEqualTo("created");
  }

  private static void open(SignedClient by, String id, String ledger, String more)
      throws Exception {
    created(by, "/v1/accounts", "{'id':'%s','ledger':'%s','code':1%s}".formatted(id, ledger, more));
  }

  private static String row(String id, String debit, String credit, long amount, String more) {
    return "{'id':'%s','debit_account_id':'%s','credit_account_id':'%s','amount':'%d','code':1%s}"
        .formatted(
            id, debit, credit, amount, more.contains("ledger") ? more : ",'ledger':'EUR'" + more);
  }

  private static List<String> send(SignedClient by, String... rows) throws Exception {
    String body = "[" + String.join(",", rows).replace('\'', '"') + "]";
    return json(by.post("/v1/transfers", body)).findValuesAsText("result");
  }

  private static JsonNode get(SignedClient by, String path) throws Exception {
    return json(by.get(path));
  }

  private static long number(SignedClient by, String transfer) throws Exception {
    return get(by, "/v1/transfers/" + transfer).path("number").asLong();
  }

  @Test
  void aCursorOfAHistoryIsValidOnlyAtTheAccountsOwnRecords() throws Exception {
    open(bank, "empty", "EUR", ",'flags':['debits_must_not_exceed_credits']");
    open(outsider, "till", "EUR", "");
    assertThat(
            send(
                bank,
                row("paid", "main", "@outsider/till", 5, ""),
                row("rent", "empty", "@outsider/till", 990, ""),
                row("other", "main", "empty", 1, "")))
        .containsExactly("created", "exceeds_credits", "created");
    long paid = number(outsider, "@bank%2Fpaid");
    for (String list : List.of("/v1/accounts/till/transfers?", "/v1/sums?account=till&")) {
      assertThat(outsider.get(list + "cursor=h" + paid).statusCode()).isEqualTo(200);
      for (long hidden : List.of(paid - 1, number(bank, "rent"), paid + 2, paid + 1_000)) {
        assertThat(outsider.refusal(list + "cursor=h" + hidden)).isEqualTo("400 cursor_invalid");
      }
    }
  }

  @Test
  void cursorsOfAChainRevealNeitherItsStartNorItsLength() throws Exception {
    String linked = ",'flags':['linked']";
    assertThat(
            send(
                bank,
                row("c0", "main", "@holder/main", 1, linked),
                row("c1", "main", "@outsider/main", 1, linked),
                row("c2", "main", "@holder/main", 1, linked),
                row("c3", "main", "@outsider/main", 1, linked),
                row("c4", "main", "@holder/main", 1, "")))
        .containsOnly("created");
    long first = number(bank, "c0");
    String chain = "/v1/transfers/@bank%2Fc1/chain?limit=1";
    JsonNode page = get(outsider, chain);
    assertThat(page.findValuesAsText("name")).containsExactly("c1");
    assertThat(page.path("cursor").asText()).isEqualTo("l" + (first + 3));
    for (long before : List.of(first - 1, first, first + 1)) {
      assertThat(get(outsider, chain + "&cursor=l" + before)).isEqualTo(page);
    }
    JsonNode last = get(outsider, chain + "&cursor=l" + (first + 2));
    assertThat(last.findValuesAsText("name")).containsExactly("c3");
    assertThat(last.path("cursor").isNull()).isTrue();
    for (long after : List.of(first + 4, first + 5)) {
      assertThat(outsider.refusal(chain + "&cursor=l" + after)).isEqualTo("400 cursor_invalid");
    }
  }

  @Test
  void noMadeUpCursorOfAnotherListShowsOrPointsToHiddenData() throws Exception {
    SignedClient newcomer = node.banks().participant("newcomer", "read");
    String hold = ",'flags':['pending']";
    send(
        bank,
        row("h1", "main", "@holder/main", 1, hold),
        row("h2", "main", "@holder/main", 1, hold));
    long newest = number(bank, "h2");
    List<JsonNode> pages = new ArrayList<>();
    for (long at : List.of(0L, 2L, newest - 1, newest)) {
      pages.add(get(newcomer, "/v1/holds?limit=1&account=@bank/main&cursor=e" + (at + 1)));
      pages.add(get(newcomer, "/v1/escrows?limit=1&cursor=e" + at));
      pages.add(get(newcomer, "/v1/accounts?limit=1&cursor=a" + at));
      pages.add(get(newcomer, "/v1/transfers?limit=1&submitter=bank&cursor=t" + at));
      pages.add(get(newcomer, "/v1/transfers?limit=1&amount_min=1&cursor=t" + at));
      pages.add(get(newcomer, "/v1/sums?cursor=t" + at));
      String body = "{\"ids\":[\"@bank/main\"],\"limit\":1,\"cursor\":\"e%d\"}".formatted(at + 1);
      pages.add(json(newcomer.post("/v1/accounts/holds", body)));
      for (String list : List.of("transfers?cursor=h", "balances?cursor=b")) {
        assertThat(newcomer.refusal("/v1/accounts/@bank%2Fmain/" + list + at))
            .isEqualTo("404 account_not_found");
      }
      assertThat(get(newcomer, "/v1/participants?cursor=p" + at).findValuesAsText("code"))
          .containsExactly("newcomer");
    }
    assertThat(pages)
        .allSatisfy(
            page -> assertThat(page.toString()).matches("\\{\"\\w+\":\\[],\"cursor\":null}"));
  }

  @Test
  void aRefusalShowsAPrivateLedgersCodeOnlyToThoseWhoKnowIt() throws Exception {
    String escrow = ",'ledger':30002,'flags':['pending','escrow'],'timeout':9,'agent':'main'";
    assertThat(
            send(
                outsider,
                row("p1", "main", "nobody", 1, escrow),
                row("p2", "nobody", "@bank/share", 1, ",'ledger':30002"),
                "{'id':'p3','pending_id':'none','ledger':30002,'flags':['void_pending_transfer']}"))
        .containsExactly(
            "credit_account_not_found", "debit_account_not_found", "pending_transfer_not_found");
    for (String id : List.of("p1", "p2", "p3")) {
      JsonNode refusal = get(outsider, "/v1/transfers/" + id);
      String batch = "/v1/batches/" + refusal.path("height") + "/records";
      JsonNode bulk = json(outsider.post("/v1/transfers/lookup", "{\"ids\":[\"" + id + "\"]}"));
      for (JsonNode shown : List.of(refusal, get(outsider, batch), bulk)) {
        assertThat(shown.findValuesAsText("ledger")).containsOnly("30002");
        assertThat(shown.findValues("scale")).isEmpty();
      }
      assertThat(get(operator, "/v1/transfers/@outsider%2F" + id).path("ledger").asText())
          .isEqualTo("CLUB");
    }
    JsonNode refusals = get(outsider, "/v1/refusals?limit=3");
    assertThat(refusals.findValuesAsText("name")).containsExactly("p3", "p2", "p1");
    assertThat(refusals.findValuesAsText("ledger")).containsOnly("30002");
    assertThat(get(operator, "/v1/refusals?account=@outsider/main").findValuesAsText("name"))
        .contains("p1")
        .doesNotContain("p2", "p3");
    // The payee must not learn that its payer lacks funds.
    assertThat(get(bank, "/v1/refusals").findValuesAsText("name")).doesNotContain("p1", "p2", "p3");
    send(holder, row("typo", "@bank/share", "nobody", 1, ",'ledger':30002"));
    assertThat(get(holder, "/v1/transfers/typo").path("ledger").asText()).isEqualTo("CLUB");
  }

  @Test
  void aGuessedAccountShowsItsOwnerButARandomNameCannotBeGuessed() throws Exception {
    open(bank, UUID.randomUUID().toString(), "CLUB", ",'owner':'holder'");
    String escrow = ",'flags':['pending','escrow'],'timeout':60,'agent':'@bank/%s'";
    assertThat(send(outsider, row("g1", "main", "@holder/main", 0, escrow.formatted("share"))))
        .containsExactly("created");
    assertThat(get(outsider, "/v1/transfers/g1").path("agent_owner").asText()).isEqualTo("holder");
    assertThat(send(outsider, row("g2", "main", "@holder/main", 0, escrow.formatted("share-2"))))
        .containsExactly("agent_account_not_found");
  }

  @Test
  void aCreditLimitShowsTheBalanceUntilTheAccountIsRestricted() throws Exception {
    open(bank, "loan", "EUR", ",'flags':['credits_must_not_exceed_debits']");
    send(bank, row("drawn", "loan", "main", 700, ""));
    assertThat(probe("b1", 700)).isEqualTo("linked_event_failed");
    assertThat(probe("b2", 701)).isEqualTo("exceeds_debits");
    bank.writeKey(data.resolve("bank.pem"));
    node.client("account", "restrict", "loan", "--key", data.resolve("bank.pem").toString()).ok();
    assertThat(List.of(probe("b3", 700), probe("b4", 701)))
        .containsOnly("credit_account_restricted");
  }

  /** The result of a credit in a chain that always fails, so that no money moves. */
  private static String probe(String id, long amount) throws Exception {
    return send(
            outsider,
            row(id, "main", "@bank/loan", amount, ",'flags':['linked']"),
            row(id + "-end", "main", "main", 1, ""))
        .get(0);
  }

  @Test
  void aPublicKeyCanBeRegisteredFirstByAnotherButNotAfterwards() throws Exception {
    String disclosed = SignedBanks.add(SigningKey.generate(), "read");
    created(outsider, "/v1/participants/outsider/keys", disclosed);
    assertThat(bank.result("/v1/participants/bank/keys", disclosed)).isEqualTo("key_already_used");
    String fresh = SignedBanks.add(SigningKey.generate(), "read");
    created(bank, "/v1/participants/bank/keys", fresh);
    assertThat(outsider.result("/v1/participants/outsider/keys", fresh))
        .isEqualTo("key_already_used");
  }
}
