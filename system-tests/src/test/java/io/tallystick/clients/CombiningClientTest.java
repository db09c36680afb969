package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With signed requests, a combining client returns what a plain one does for the same calls. */
@Tag("ci")
class CombiningClientTest {
  private static final int ROUNDS = 40;

  private record Case(String outcome, UnaryOperator<Transfer.Builder> change) {}

  private static final List<Case> CASES =
      List.of(
          new Case("created", row -> row),
          new Case("exceeds_credits", row -> row.debit("empty")),
          new Case("credit_account_not_found", row -> row.credit("unknown")),
          new Case("created", row -> row.debit("vault")),
          new Case("policy_refused", row -> row.debit("vault").amount(501)),
          new Case("note_malformed", row -> row.note("bell\u0007")),
          new Case("linked_event_chain_open", Transfer.Builder::linked));

  @Test
  void everyCallerGetsItsOwnOutcome(@TempDir Path data) throws Exception {
    try (TestNode node = TestNode.in(data).signed().embed()) {
      node.operator().ledger().createLedger("EUR");
      SignedClient bank = node.banks().participant("bank-a", "submit", "read", "admin");
      LedgerClient plain = bank.ledger();
      plain.createAccounts(
          List.of(
              NewAccount.of("main", "EUR", 1),
              NewAccount.of("shop", "EUR", 1),
              NewAccount.of("empty", "EUR", 1).with(AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS),
              NewAccount.of("vault", "EUR", 1).with(AccountFlag.GUARDED)));
      String policy = "{\"version\":0,\"transfer_max\":\"500\"}";
      assertThat(bank.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);

      List<String> expected = CASES.stream().map(Case::outcome).toList();
      assertThat(outcomes(plain, "plain", 1)).isEqualTo(expected);
      List<String> combined = outcomes(plain.with(ClientOptions::combining), "combined", ROUNDS);
      for (int round = 0; round < ROUNDS; round++) {
        assertThat(combined.subList(round * CASES.size(), (round + 1) * CASES.size()))
            .isEqualTo(expected);
      }
      assertThat(plain.account("shop").orElseThrow().balances().creditsPosted())
          .hasToString(Integer.toString(2 * (ROUNDS + 1)));
    }
  }

  private static List<String> outcomes(LedgerClient ledger, String prefix, int rounds) {
    List<CompletableFuture<Submission>> calls = new ArrayList<>();
    for (int number = 0; number < rounds * CASES.size(); number++) {
      Transfer.Builder row =
          Transfer.withId(prefix + "-" + number)
              .debit("main")
              .credit("shop")
              .amount(1)
              .ledger("EUR")
              .code(1);
      calls.add(
          ledger.submitAsync(
              List.of(CASES.get(number % CASES.size()).change().apply(row).build())));
    }
    return calls.stream()
        .map(
            call ->
                call.handle(
                        (answer, failure) ->
                            failure == null
                                ? answer.rows().get(0).result()
                                : ((TallystickException) failure.getCause()).code())
                    .join())
        .toList();
  }
}
