package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.EscrowAgent;
import io.tallystick.client.EscrowTerms;
import io.tallystick.client.HistoryQuery;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.UserData;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Escrows and private ledgers as each party sees them, on a real node with signed requests. */
@Tag("ci")
class ContractsTest {
  private static final String SECRET = "ab".repeat(32);
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir static Path folder;
  private static TestNode node;
  private static SignedClient payer;
  private static SignedClient payee;
  private static SignedClient agent;
  private static SignedClient stranger;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder.resolve("data")).signed().embed();
    payer = node.banks().participant("payer", "submit", "read");
    payee = node.banks().participant("payee", "submit", "read");
    agent = node.banks().participant("agent", "submit", "read");
    stranger = node.banks().participant("stranger", "submit", "read");
    node.banks().open(payer, payee, agent, stranger);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Transfer.Builder hold(String id, String payeesAccount) {
    return Transfer.withId(id)
        .debit("main")
        .credit(payeesAccount)
        .amount(250)
        .ledger("EUR")
        .code(1)
        .pending(HOUR);
  }

  private static String inBinary(SignedClient sender, Transfer row) {
    try (LedgerClient ledger = sender.ledger()) {
      // A transfer from an account of its own lets the client find its scope, which records
      // require.
      ledger.submitList(List.of(hold("scope", "main").build()));
      return ledger.submitList(List.of(row)).get(0).result();
    }
  }

  private static JsonNode read(SignedClient reader, String path) throws Exception {
    return SignedClient.json(reader.get(path));
  }

  @Test
  void theTermsHaveFieldsOfTheirOwnAndOnlyThePartiesSeeThem() throws Exception {
    assertThat(inBinary(payer, hold("claim", "@payee/main").agent("@agent/main").build()))
        .isEqualTo("created");
    for (SignedClient party : List.of(payer, payee, agent)) {
      JsonNode listed = read(party, "/v1/escrows?account=@agent%2Fmain").path("escrows").get(0);
      assertThat(listed).isEqualTo(read(party, "/v1/transfers/@payer%2Fclaim"));
      assertThat(listed.get("flags")).hasToString("[\"pending\"]");
      assertThat(listed.get("pending_id").isNull()).isTrue();
      assertThat(listed.get("agent_owner").asText()).isEqualTo("agent");
      assertThat(listed.get("scale").asInt()).isEqualTo(2);
    }
    assertThat(read(stranger, "/v1/escrows").path("escrows")).isEmpty();
    assertThat(stranger.refusal("/v1/transfers/@payer%2Fclaim"))
        .isEqualTo("404 transfer_not_found");

    try (LedgerClient ledger = agent.ledger()) {
      ledger.createAccounts(List.of(NewAccount.of("contra", "EUR", 1)));
      Transfer post =
          Transfer.withId("pay").posts(TransferId.of("@payer/claim")).amount(200).build();
      assertThat(
              ledger
                  .submit(new EscrowAgent("main", "contra", "EUR", 1).decides("pay", List.of(post)))
                  .isSettled())
          .isTrue();
      assertThat(ledger.escrows("main")).isEmpty();
    }
  }

  @Test
  void aListedIdEndsTheListedEscrowAndNotTheCallersHoldOfThatName() {
    try (LedgerClient ofPayer = payer.ledger();
        LedgerClient ofPayee = payee.ledger()) {
      ofPayee.createAccounts(List.of(NewAccount.of("orders", "EUR", 1)));
      ofPayee.submit(List.of(hold("order-1", "orders").build()));
      ofPayer.submit(List.of(hold("order-1", "@payee/orders").agent("@payer/main").build()));

      SettledTransfer listed = ofPayee.escrows("orders").findFirst().orElseThrow();
      assertThat(List.of(listed.transfer().id().text(), listed.name(), listed.agentOwner()))
          .containsExactly("@payer/order-1", "order-1", "payer");
      assertThat(listed.expiresAt())
          .contains(Instant.ofEpochSecond(0, listed.timestampNs()).plus(HOUR));
      ofPayee.submit(List.of(Transfer.withId("refund").voids(listed.transfer().id()).build()));

      assertThat(ofPayee.transfersOf("orders", HistoryQuery.ALL))
          .extracting(one -> one.transfer().id().text())
          .containsExactly("refund", "@payer/order-1", "order-1");
      assertThat(ofPayee.transfer(TransferId.of("order-1")).orElseThrow().pendingState())
          .isEqualTo("open");
      SettledTransfer ended = ofPayer.transfer(TransferId.of("order-1")).orElseThrow();
      assertThat(ended.pendingState()).isEqualTo("voided");
      assertThat(ended.resolvedBy().orElseThrow().transfer().id()).hasToString("@payee/refund");
    }
  }

  @Test
  void theAgentsChangesShowEveryEndOfItsEscrows() throws Exception {
    SignedClient panel = node.banks().participant("panel", "submit", "read");
    panel.result("/v1/accounts", "{\"id\":\"main\",\"ledger\":\"EUR\",\"code\":1}");
    try (LedgerClient ofPayer = payer.ledger();
        LedgerClient ofPayee = payee.ledger()) {
      ofPayer.submit(
          List.of(
              hold("refunded", "@payee/main").agent("@panel/main").build(),
              hold("plain", "@payee/main").build(),
              hold("expired", "@payee/main")
                  .pending(Duration.ofSeconds(1))
                  .agent("@panel/main")
                  .build()));
      ofPayer.submit(List.of(Transfer.withId("end-plain").voids(TransferId.of("plain")).build()));
      ofPayee.submit(
          List.of(Transfer.withId("gives-up").voids(TransferId.of("@payer/refunded")).build()));
      await()
          .until(
              () ->
                  ofPayer
                      .transfer(TransferId.of("expired"))
                      .orElseThrow()
                      .resolvedBy()
                      .isPresent());
    }
    assertThat(read(panel, "/v1/changes").path("changes"))
        .extracting(change -> change.path("name").asText(change.path("type").asText()))
        .containsExactlyInAnyOrder("refunded", "expired", "gives-up", "pending_expired");
    assertThat(read(panel, "/v1/transfers/@payee%2Fgives-up").has("agent")).isFalse();
    assertThat(stranger.refusal("/v1/transfers/@payee%2Fgives-up"))
        .isEqualTo("404 transfer_not_found");
  }

  @Test
  void thePayerLearnsTheFulfilmentAndTheConditionIsNoUserData() {
    String condition = EscrowTerms.conditionOf(SECRET);
    Transfer.Builder post = Transfer.withId("take").posts(TransferId.of("@payer/swap"));
    assertThat(inBinary(payer, hold("swap", "@payee/main").condition(condition).build()))
        .isEqualTo("created");
    assertThat(inBinary(payee, post.fulfilment(condition).build())).isEqualTo("fulfilment_wrong");
    assertThat(inBinary(payee, post.fulfilment(SECRET).build())).isEqualTo("created");
    try (LedgerClient ledger = payer.ledger()) {
      List<Transfer> both =
          Stream.of("swap", "@payee/take")
              .map(id -> ledger.transfer(TransferId.of(id)).orElseThrow())
              .map(SettledTransfer::transfer)
              .toList();
      assertThat(both)
          .extracting(Transfer::escrow)
          .containsExactly(new EscrowTerms("", condition, ""), new EscrowTerms("", "", SECRET));
      assertThat(both).extracting(Transfer::userData).containsOnly(UserData.NONE);
    }
  }

  @Test
  void termsThatShareBytesWithOtherFieldsAreRefused() throws Exception {
    String row =
        "{\"id\":\"x\",\"debit_account_id\":\"main\",\"credit_account_id\":\"@payee/main\",\"amount\":1,\"ledger\":\"EUR\",\"code\":1,\"timeout\":9,%s}";
    String condition = "\"condition\":\"" + SECRET + "\"";
    for (String fields :
        List.of(
            condition + ",\"user_data_128\":1",
            condition + ",\"agent\":\"main\"",
            "\"agent\":\"main\",\"pending_id\":1",
            "\"condition\":\"ab\"")) {
      assertThat(SignedClient.code(payer.post("/v1/transfers", row.formatted(fields))))
          .as(fields)
          .isEqualTo("400 value_invalid");
    }
    assertThat(SignedClient.code(payer.post("/v1/transfers", row.formatted("\"flags\":1026"))))
        .isEqualTo("400 field_missing");
  }

  @Test
  void theRegistrarReadsItsWholeLedgerAndStrangersNothing() throws Exception {
    try (LedgerClient operator = node.ledger();
        LedgerClient registrar = agent.ledger();
        LedgerClient holder = payer.ledger()) {
      operator.createLedger(new LedgerInfo(30_002, "CLUB", 0, "", "agent"));
      operator.participants().setCap("payer", "CLUB", OptionalLong.of(7));
      registrar.createAccounts(
          List.of(
              NewAccount.of("one", "CLUB", 1).ownedBy("payer"),
              NewAccount.of("two", "CLUB", 1).ownedBy("payee")));
      Transfer payment =
          Transfer.withId("club")
              .debit("@agent/one")
              .credit("@agent/two")
              .amount(7)
              .ledger("CLUB")
              .code(1)
              .build();
      assertThat(holder.submit(List.of(payment)).rows()).allMatch(RowResult::isCreated);
    }
    assertThat(read(agent, "/v1/accounts?ledger=CLUB").findValuesAsText("id"))
        .containsExactly("one", "two");
    assertThat(read(payer, "/v1/accounts?ledger=CLUB").findValuesAsText("id"))
        .containsExactly("@agent/one");
    assertThat(read(agent, "/v1/transfers?ledger=CLUB").findValuesAsText("amount"))
        .containsExactly("7");
    assertThat(read(agent, "/v1/sums?ledger=CLUB").findValuesAsText("sum")).containsExactly("7");
    assertThat(read(agent, "/v1/ledgers").findValuesAsText("debits_posted")).containsExactly("7");
    assertThat(read(payee, "/v1/ledgers").findValuesAsText("registrar")).containsExactly("agent");
    assertThat(stranger.get("/v1/ledgers").body()).doesNotContain("CLUB");
    assertThat(stranger.refusal("/v1/ledgers/30002/proof")).isEqualTo("404 ledger_not_found");
  }

  @Test
  void anExportKeepsEscrowsAndTheIssueAccount(@TempDir Path files) {
    String accounts = files.resolve("accounts.csv").toString();
    String transfers = files.resolve("transfers.csv").toString();
    try (TestNode first = TestNode.in(files.resolve("first")).embed();
        LedgerClient ledger = first.ledger()) {
      ledger.createLedger(new LedgerInfo(978, "EUR", 2, "main", ""));
      NewAccount limited =
          NewAccount.of("payee", "EUR", 1)
              .with(AccountFlag.HISTORY, AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS);
      ledger.createAccounts(
          List.of(NewAccount.of("main", "EUR", 1).with(AccountFlag.HISTORY), limited));
      ledger.submit(
          List.of(
              hold("open", "payee").agent("main").build(),
              hold("lock", "payee").condition(EscrowTerms.conditionOf(SECRET)).build(),
              Transfer.withId("take").posts(TransferId.of("lock")).fulfilment(SECRET).build()));
      first.client("export", "--accounts-file", accounts, "--transfers-file", transfers).ok();
    }
    try (TestNode second = TestNode.in(files.resolve("second")).embed();
        LedgerClient ledger = second.ledger()) {
      second
          .client(
              "import",
              "--accounts-file",
              accounts,
              "--transfers-file",
              transfers,
              "--rejects",
              files.resolve("rejects.csv").toString())
          .ok();
      assertThat(ledger.ledgers()).containsExactly(new LedgerInfo(978, "EUR", 2, "main", ""));
      assertThat(ledger.escrows("payee").map(open -> open.transfer().escrow().agent()))
          .containsExactly("main");
      assertThat(ledger.account("payee").orElseThrow().balances().creditsPosted()).isEqualTo(250);
    }
  }
}
