package io.tallystick.account.actor;

import static io.tallystick.account.TestLedger.RESERVE;
import static io.tallystick.account.TestLedger.VAULT;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.RequestState;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The state of a request for approvals, by which its submitter decides whether to pay another way.
 * The vault pays up to 100 a day, and requires two approvals within 60 s. The reserve requires one
 * within 30 s.
 */
class RequestStateTest {
  private static final Body TRANSFER = TestLedger.transfer(1, 60);
  private static final Body CHAIN = TestLedger.exchange(1, 60, 70);

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final SingleNode node = new SingleNode(ledger);

  @BeforeEach
  void setPolicies() {
    node.setPolicy(VAULT, people.policy(2, 0, 100, 60), 0);
    node.setPolicy(RESERVE, people.policy(1, 0, 100, 30), 0);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** An account reports NONE for a settled transfer, since the ledger's record takes precedence. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # events after a transfer of 60 | state    | result                  | listed as | debited
          alice                           | WAITING  | ''                      | ''        | 0
          alice bob                       | NONE     | ''                      | settled   | 60
          alice decline                   | DECLINED | ''                      | declined  | 0
          61s                             | EXPIRED  | ''                      | ''        | 0
          61s send                        | WAITING  | ''                      | expired   | 0
          alice lower-limit bob           | REFUSED  | policy_refused          | refused   | 0
          alice abandon                   | REFUSED  | debit_account_not_found | refused   | 0
          no-approvals send               | NONE     | ''                      | not_needed | 60
          """)
  void theStateOfATransfer(
      String events, RequestState.Kind kind, String result, String past, long debited)
      throws IOException {
    assertThat(node.submit(TRANSFER)).isEqualTo("waits");
    play(events, TRANSFER);

    RequestState state = node.inquire(TRANSFER);

    assertThat(state.kind()).isEqualTo(kind);
    assertThat(state.result()).isEqualTo(result);
    assertThat(String.join(" ", node.past(VAULT))).isEqualTo(past);
    assertThat(ledger.debited()).isEqualTo(debited);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # events after an exchange | state    | result                  | debited
          alice bob                  | WAITING  | ''                      | 0
          alice bob reserve          | NONE     | ''                      | 60
          reserve decline            | DECLINED | ''                      | 0
          31s                        | WAITING  | ''                      | 0
          61s                        | EXPIRED  | ''                      | 0
          alice abandon              | REFUSED  | debit_account_not_found | 0
          """)
  void theStateOfAChainCombinesItsAccounts(
      String events, RequestState.Kind kind, String result, long debited) throws IOException {
    assertThat(node.submit(CHAIN)).isEqualTo("waits");
    play(events, CHAIN);

    RequestState state = node.inquire(CHAIN);

    assertThat(state.kind()).isEqualTo(kind);
    assertThat(state.result()).isEqualTo(result);
    assertThat(ledger.debited()).isEqualTo(debited);
  }

  private void play(String events, Body request) throws IOException {
    for (String event : events.split(" ", -1)) {
      switch (event) {
        case "alice" -> node.approve(VAULT, people.alice);
        case "bob" -> node.approve(VAULT, people.bob);
        case "reserve" -> node.approve(RESERVE, people.carol);
        case "decline" -> node.decline(VAULT, people.carol);
        case "send" -> node.submit(request);
        case "31s" -> ledger.pass(31);
        case "61s" -> ledger.pass(61);
        case "lower-limit" -> node.setPolicy(VAULT, people.policy(2, 0, 59, 60), 1);
        case "no-approvals" -> node.setPolicy(VAULT, people.policy(0, 0, 100, 60), 1);
        case "abandon" -> useUpFirstId();
        default -> throw new IllegalArgumentException(event);
      }
    }
  }

  /** Abandoning submits a row with the same id, which the ledger refuses for good. */
  private void useUpFirstId() {
    assertThat(ledger.apply(TestLedger.transfer(new Id(0, 99), 1, 0)).results())
        .containsExactly(TransferResult.DEBIT_ACCOUNT_NOT_FOUND.number());
  }

  @Test
  void readingAStateOpensNoRequest() throws IOException {
    assertThat(node.inquire(TRANSFER)).isEqualTo(RequestState.NONE);
    assertThat(node.inquire(CHAIN)).isEqualTo(RequestState.NONE);

    assertThat(node.waiting(VAULT)).isEmpty();
    assertThat(node.waiting(RESERVE)).isEmpty();
  }

  @Test
  void anotherAmountUnderTheIdOfAWaitingTransferIsAConflict() {
    node.submit(TRANSFER);

    assertThat(node.inquire(TestLedger.transfer(1, 61)))
        .isEqualTo(new RequestState(RequestState.Kind.CONFLICT, "exists_with_different_amount", 0));
  }

  @Test
  void aChainReportsTheEarliestExpiryOfItsAccounts() {
    long beforeNs = ledger.now();
    node.submit(CHAIN);

    long leftNs = node.inquire(CHAIN).expiresAt() - beforeNs;

    assertThat(TimeUnit.NANOSECONDS.toSeconds(leftNs)).isEqualTo(30);
  }

  @Test
  void aTransferThatMayHaveSettledInTimeIsNotReportedAsExpired() throws IOException {
    node.submit(TRANSFER);
    node.approve(VAULT, people.alice);
    node.engine.loseAnswers(true);
    assertThat(node.approve(VAULT, people.bob)).isEqualTo("outcome_unknown");
    ledger.pass(61);

    assertThat(node.inquire(TRANSFER).kind()).isEqualTo(RequestState.Kind.WAITING);
    assertThat(ledger.debited()).isEqualTo(60);
  }
}
