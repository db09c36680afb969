package io.tallystick.testkit;

import static io.tallystick.testkit.Books.codeOf;
import static io.tallystick.testkit.Books.json;
import static io.tallystick.testkit.Books.paidToShop;
import static io.tallystick.testkit.Books.payment;
import static io.tallystick.testkit.Books.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.Change;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TallystickExtension.class)
class TestLedgerTest {
  private TestLedger ledger;
  private LedgerClient operator;

  /** Fails unless each test's ledger is empty. */
  @BeforeEach
  void open(TestLedger empty) {
    ledger = empty;
    operator = ledger.client();
    operator.createLedger("EUR");
    Books.open(operator);
  }

  @Test
  void aTestGetsTheLedgerOfItsSetup(TestLedger same) {
    assertThat(same).isSameAs(ledger);
    assertThat(same.url().getHost()).isEqualTo("127.0.0.1");
  }

  @Test
  void aHoldExpiresWhenItsTimeHasPassedAndNotBefore() {
    submit(operator, payment("hold").pending(Duration.ofDays(7)));

    ledger.advance(Duration.ofDays(7).minusHours(1));
    assertThat(stateOf("hold")).isEqualTo("open");

    ledger.advance(Duration.ofHours(1));
    assertThat(stateOf("hold")).isEqualTo("expired");
    assertThat(operator.account("main").orElseThrow().balances().debitsPending()).isZero();
    assertThat(types()).containsExactly("transfer_created", "pending_expired");
    assertThat(submit(operator, Transfer.withId("post").posts(TransferId.of("hold"))))
        .isEqualTo("pending_transfer_expired");
  }

  @Test
  void moreHoldsExpireThanOneBatchTakes() {
    for (int list = 0; list < 8; list++) {
      int first = list * LedgerClient.ROWS_MAX;
      operator.submitList(
          IntStream.range(first, first + LedgerClient.ROWS_MAX)
              .mapToObj(n -> payment("h" + n).pending(Duration.ofHours(1)).build())
              .toList());
    }
    assertThat(operator.account("main").orElseThrow().balances().debitsPending())
        .isEqualTo(8 * 500L * LedgerClient.ROWS_MAX);
    ledger.advance(Duration.ofHours(1));
    assertThat(operator.account("main").orElseThrow().balances().debitsPending()).isZero();
  }

  @Test
  void shortAndLongStepsAddUp() {
    Instant began = ledger.now();
    for (long ms : new long[] {0, 400, 400, 600, Duration.ofDays(400).toMillis()}) {
      ledger.advance(Duration.ofMillis(ms));
    }
    submit(operator, payment("late"));
    long stamp = operator.transfer(TransferId.of("late")).orElseThrow().timestampNs();
    assertThat(Instant.ofEpochSecond(0, stamp))
        .isBetween(began.plus(400, ChronoUnit.DAYS).plusMillis(1_400), ledger.now());
  }

  @Test
  void timeNeitherGoesBackNorOverflows() {
    for (Duration time : List.of(Duration.ofNanos(-1), Duration.ofDays(365_000_000))) {
      assertThatIllegalArgumentException().isThrownBy(() -> ledger.advance(time));
    }
  }

  @Test
  void aMemberSignsDaysLaterUntilItsKeyIsRevoked() {
    ledger.advance(Duration.ofDays(30));
    TestMember bank = ledger.member("bank-a");
    Books.open(bank.client());
    assertThat(submit(bank.client(), payment("later"))).isEqualTo("created");

    String revoke = "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(bank.key().id()));
    operator.api().post("/v1/participants/bank-a/keys", json(revoke));
    assertThat(codeOf(() -> paidToShop(bank.client()))).isEqualTo("key_revoked");
    assertThat(operator.api().get("/v1/participants/bank-a/keys").findValuesAsText("state"))
        .containsExactly("revoked");
  }

  @Test
  void aRequestForApprovalLapses() {
    TestMember bank = ledger.member("bank-a");
    LedgerClient client = bank.client();
    Books.open(client);
    client.createAccounts(List.of(NewAccount.of("vault", "EUR", 1).with(AccountFlag.GUARDED)));
    String approver = KeyIds.text(ledger.member("bank-b").key().id());
    String policy = "{\"version\":0,\"approvals\":1,\"approvers\":[\"%s\"]}".formatted(approver);
    client.api().post("/v1/accounts/vault/policy", json(policy));
    List<Transfer> large = List.of(payment("large").debit("vault").build());
    assertThat(client.submit(large).waiting()).isPresent();

    ledger.advance(Duration.ofHours(23));
    assertThat(client.states(large).get(0).state()).isEqualTo("waiting");
    ledger.advance(Duration.ofHours(1));
    assertThat(client.states(large).get(0).state()).isEqualTo("expired");
  }

  @Test
  void theRetryAfterALostResponseSettlesOnce() {
    ledger.loseNextResponse();
    assertThat(submit(operator, payment("once"))).isEqualTo("exists");
    assertThat(paidToShop(operator)).isEqualTo(500);
    assertThat(submit(operator, payment("next"))).isEqualTo("created");
  }

  @Test
  void withoutRetriesEachLostResponseIsAnUnknownOutcome() {
    try (LedgerClient impatient = operator.with(options -> options.retryFor(Duration.ZERO))) {
      ledger.loseNextResponse();
      ledger.loseNextResponse();
      ledger.member("bank-a");
      assertThat(paidToShop(impatient)).isZero();
      assertThat(impatient.states(List.of(payment("one").build())).get(0).state())
          .isEqualTo("not_found");

      assertThat(codeOf(() -> submit(impatient, payment("one")))).isEqualTo("outcome_unknown");
      assertThat(codeOf(() -> submit(impatient, payment("two")))).isEqualTo("outcome_unknown");
      assertThat(submit(impatient, payment("three"))).isEqualTo("created");
      assertThat(paidToShop(impatient)).isEqualTo(1_500);
    }
  }

  @Test
  void membersHaveTheirOwnNamesAndDebitOnlyTheirOwnAccounts() throws IOException {
    LedgerClient payer = ledger.member("bank-a").client();
    TestMember payee = ledger.member("bank-b");
    Books.open(payer);
    Books.open(payee.client());

    assertThat(submit(payer, payment("pay").credit("@bank-b/shop"))).isEqualTo("created");
    assertThat(submit(payer, payment("take").debit("@bank-b/main"))).isNotEqualTo("created");
    assertThat(payer.account("@bank-b/shop")).isEmpty();
    assertThat(paidToShop(payer)).isZero();
    assertThat(codeOf(() -> payer.createLedger("CHF"))).isEqualTo("role_missing");
    ClientOptions own = ClientOptions.of(ledger.url()).signedBy(payee.keyFile());
    try (LedgerClient service = LedgerClient.connect(own)) {
      assertThat(paidToShop(service)).isEqualTo(500);
    }
    assertThat(ledger.member("bank-b")).isSameAs(payee);
  }

  @Test
  void namesThatNoMemberCanHaveAreRefused() {
    assertThat(codeOf(() -> ledger.member("bank a"))).isEqualTo("participant_code_malformed");
    assertThat(codeOf(() -> ledger.member("operator"))).isEqualTo("member_refused");
  }

  @Test
  void unsignedRequestsAreTheOperatorsUntilSignaturesAreRequired() {
    try (LedgerClient unsigned = LedgerClient.connect(ClientOptions.of(ledger.url()))) {
      assertThat(submit(unsigned, payment("plain"))).isEqualTo("created");
      ledger.requireSignatures();
      assertThat(codeOf(() -> submit(unsigned, payment("next")))).isEqualTo("signature_missing");
    }
    assertThat(paidToShop(operator)).isEqualTo(500);
  }

  @Test
  void changesOfTheClusterAreRefusedByName() {
    String order = "{\"node\":2,\"version\":\"1.1\"}";
    assertThat(codeOf(() -> operator.api().post("/v1/cluster/leader", json(order))))
        .isEqualTo("not_a_cluster");
    assertThat(codeOf(() -> operator.api().delete("/v1/cluster/members/2?version=1.1")))
        .isEqualTo("not_a_cluster");
  }

  @Test
  void theStatusShowsNoJournalAndNoClockError() {
    ledger.advance(Duration.ofDays(1));
    JsonNode status = operator.api().get("/v1/status");
    assertThat(status.get("journal").asText()).isEqualTo("off");
    assertThat(status.get("clock_behind_ns").asLong()).isZero();
  }

  /** The kit's pom leaves out libraries of the node, which no endpoint may miss. */
  @Test
  void noReadOfTheApiFailsInTheServer() throws IOException {
    submit(operator, payment("main"));
    String document;
    try (InputStream in = ledger.url().resolve("/openapi.yaml").toURL().openStream()) {
      document = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    List<String> served = new ArrayList<>();
    for (var found : Pattern.compile("(?m)^  (/\\S*):$").matcher(document).results().toList()) {
      String path = found.group(1).replace("{id}", "main").replaceAll("\\{\\w+}", "1");
      HttpURLConnection request =
          (HttpURLConnection) ledger.url().resolve(path).toURL().openConnection();
      assertThat(request.getResponseCode()).as(path).isLessThan(500);
      if (request.getResponseCode() == 200) {
        served.add(path);
      }
      request.disconnect();
    }
    assertThat(served).contains("/metrics", "/v1/status", "/v1/transfers/main/proof");
  }

  private String stateOf(String hold) {
    return operator.transfer(TransferId.of(hold)).orElseThrow().pendingState();
  }

  private List<String> types() {
    return StreamSupport.stream(operator.changes().spliterator(), false)
        .map(Change::settled)
        .map(record -> record.type())
        .toList();
  }
}
