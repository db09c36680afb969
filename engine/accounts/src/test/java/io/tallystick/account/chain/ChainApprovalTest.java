package io.tallystick.account.chain;

import static io.tallystick.account.chain.Approvers.approve;
import static io.tallystick.account.chain.Approvers.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand.Conclude;
import io.tallystick.account.AccountCommand.Conclusion;
import io.tallystick.account.AccountCommand.EndWait;
import io.tallystick.account.AccountCommand.GrantRows;
import io.tallystick.account.Actors;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.TestLedger.Leg;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.settlement.Body;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Chains that need approvals settle once and completely, after the last approval. */
class ChainApprovalTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final Id VAULT = TestLedger.VAULT;
  private static final Id RESERVE = TestLedger.RESERVE;
  private static final String SETTLED = "exists linked_event_failed";

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);

  private ChainNode node() {
    return new ChainNode(ACTORS.kit(), ledger, journal);
  }

  /** Two of three must approve at both accounts, within a minute. */
  private ChainNode twoOfThree() {
    ChainNode node = node();
    node.policy(VAULT, people.policy(2, 0, 100, 60));
    node.policy(RESERVE, people.policy(2, 0, 100, 60));
    return node;
  }

  private void debited(long vault, long reserve) {
    assertThat(List.of(ledger.debited(VAULT), ledger.debited(RESERVE)))
        .containsExactly(vault, reserve);
  }

  private static void nothingWaits(ChainNode node) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> waiting(node, VAULT).isEmpty() && waiting(node, RESERVE).isEmpty());
  }

  @Test
  void itSettlesAsAWholeWhenTheLastOfAllAccountsApproves() throws Exception {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");
    assertThat(approve(node, RESERVE, people.bob)).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("waits");
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    debited(0, 0);
    assertThat(node.used(VAULT)).isEqualTo("0");
    assertThat(approve(node, RESERVE, people.carol)).isEqualTo("done");
    debited(60, 70);
    nothingWaits(node);
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo(SETTLED);
    nothingWaits(node);
  }

  @Test
  void theLastApprovalIsAnsweredWithTheResultAgain() throws Exception {
    ChainNode node = node();
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    node.policy(RESERVE, people.policy(0, 0, 100, 60));
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    JsonNode waiting = waiting(node, VAULT).get(0);
    assertThat(ChainNode.words(approve(node, VAULT, waiting, people.bob))).isEqualTo("done");
    assertThat(Approvers.json(approve(node, VAULT, waiting, people.bob)).get("state").asText())
        .isEqualTo("settled");
    debited(60, 70);
    // The node that now hosts the account knows it, too.
    assertThat(Approvers.json(approve(node(), VAULT, waiting, people.bob)).get("state").asText())
        .isEqualTo("settled");
  }

  @Test
  void whatSettledIsKnownAsSettledThoughItsSubmitterIsRevokedSince() throws Exception {
    ChainNode node = node();
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    node.policy(RESERVE, people.policy(0, 0, 100, 60));
    assertThat(node.result(people.byAlice(TestLedger.exchange(1, 60, 70)))).isEqualTo("waits");
    JsonNode waiting = waiting(node, VAULT).get(0);
    node.node.loseAnswers(true);
    assertThat(ChainNode.words(approve(node, VAULT, waiting, people.bob)))
        .isEqualTo("outcome_unknown");
    people.revokeAlice();
    node.node.loseAnswers(false);
    nothingWaits(node);
    assertThat(Approvers.json(approve(node, VAULT, waiting, people.bob)).get("state").asText())
        .isEqualTo("settled");
    debited(60, 70);
  }

  @Test
  void whoeverSubmitsItIsToldWhereItWaitsAndApproversSeeAllLegs() {
    ChainNode node = twoOfThree();
    JsonNode told = Approvers.json(node.chain(TestLedger.exchange(1, 60, 70), 10_000));
    assertThat(told.get("state").asText()).isEqualTo("waiting");
    assertThat(told.get("accounts").findValuesAsText("account"))
        .containsExactlyInAnyOrder("7", "10");
    assertThat(told.get("accounts").findValuesAsText("approvals_needed")).containsOnly("2");
    assertThat(told.get("accounts").get(0).get("expires_at").asText()).startsWith("2027-");
    JsonNode atVault = waiting(node, VAULT).get(0);
    assertThat(atVault.get("id")).isEqualTo(told.get("id"));
    assertThat(atVault.get("kind").asText()).isEqualTo("chain");
    assertThat(atVault.get("legs").findValuesAsText("amount")).containsExactly("60", "70");
    assertThat(atVault.get("legs").findValuesAsText("debit_account_id")).containsExactly("7", "10");
    approve(node, VAULT, people.alice);
    JsonNode last = Approvers.json(approve(node, VAULT, atVault, people.bob));
    assertThat(last.get("accounts")).hasSize(1);
    assertThat(last.get("accounts").get(0).get("account").asText()).isEqualTo("10");
  }

  @Test
  void whatOnlyOneAccountWantsApprovedWaitsThereAloneAndUsesNoWindowMeanwhile() throws Exception {
    ChainNode node = node();
    node.policy(VAULT, 100);
    node.policy(RESERVE, people.policy(1, 10, 100, 60));
    assertThat(node.result(TestLedger.exchange(1, 60, 10))).isEqualTo("created created");
    assertThat(node.result(TestLedger.exchange(3, 40, 11))).isEqualTo("waits");
    assertThat(waiting(node, VAULT)).isEmpty();
    assertThat(node.used(VAULT)).isEqualTo("60");
    assertThat(node.result(TestLedger.exchange(5, 41, 11)))
        .isEqualTo("policy_refused window_amount 0");
    assertThat(waiting(node, RESERVE)).hasSize(1);
    assertThat(approve(node, RESERVE, people.bob)).isEqualTo("done");
    debited(100, 21);
  }

  @Test
  void whoeverApprovesAnotherTradeUnderIdsThatHaveSettledIsToldThatItHasNot() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    assertThat(node.result(TestLedger.exchange(1, 60, 71))).isEqualTo("waits");
    List<JsonNode> atVault = waiting(node, VAULT);
    List<JsonNode> atReserve = waiting(node, RESERVE);
    for (SigningKey key : List.of(people.alice, people.bob)) {
      approve(node, VAULT, atVault.get(0), key).join();
      approve(node, RESERVE, atReserve.get(0), key).join();
    }
    approve(node, VAULT, atVault.get(1), people.alice).join();
    JsonNode last = Approvers.json(approve(node, VAULT, atVault.get(1), people.bob));
    debited(60, 70);
    assertThat(last.get("state").asText()).isEqualTo("refused");
    assertThat(last.get("result").asText()).isEqualTo("exists_with_different_amount");
  }

  @Test
  void limitsAreJudgedWhenAllHaveApproved() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    Leg single = new Leg(9, RESERVE, TestLedger.DESK, 31);
    Leg back = new Leg(10, TestLedger.DESK, RESERVE, 0);
    assertThat(node.result(TestLedger.chain(single, back))).isEqualTo("waits");
    JsonNode exchange = waiting(node, RESERVE).get(0);
    JsonNode other = waiting(node, RESERVE).get(1);
    approve(node, RESERVE, other, people.alice).join();
    assertThat(ChainNode.words(approve(node, RESERVE, other, people.bob))).isEqualTo("done");
    approve(node, RESERVE, exchange, people.alice).join();
    // The reserve's window is exhausted, but the missing approval at the vault is reported first.
    assertThat(ChainNode.words(approve(node, RESERVE, exchange, people.bob))).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("policy_refused window_amount 1");
    nothingWaits(node);
    debited(0, 31);
  }

  @Test
  void anApprovalIsOfOneAccountAndOfTheWholeTrade() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    JsonNode atVault = waiting(node, VAULT).get(0);
    byte[] ofVault =
        people.alice.sign(java.util.Base64.getDecoder().decode(atVault.get("statement").asText()));
    Id what = Approvers.id(atVault);
    assertThat(ChainNode.words(approve(node, RESERVE, what, people.alice, ofVault)))
        .isEqualTo("approval_signature_invalid");
    approve(node, VAULT, people.alice);
    approve(node, VAULT, people.bob);
    // The same euros for fewer dollars are a different trade, which has no approvals.
    assertThat(node.result(TestLedger.exchange(1, 60, 7))).isEqualTo("waits");
    assertThat(waiting(node, VAULT)).hasSize(2);
    assertThat(waiting(node, VAULT).get(1).get("approved")).isEmpty();
    debited(0, 0);
  }

  @Test
  void whatWasApprovedBeforeACrashSettlesOnceWithTheNextOwners() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    approve(node, VAULT, people.alice);
    approve(node, VAULT, people.bob);
    approve(node, RESERVE, people.alice);
    JsonNode last = waiting(node, RESERVE).get(0);
    node.node.pause();
    CompletableFuture<AccountAnswer> lost = approve(node, RESERVE, last, people.bob);
    Awaitility.await().until(() -> node.node.held() > 0);
    ChainNode next = node();
    // Only the reserve's owner has to be available for it to continue.
    waiting(next, RESERVE);
    Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> ledger.debited(RESERVE) == 70);
    nothingWaits(next);
    node.node.resume();
    assertThat(ChainNode.words(lost)).isIn("outcome_unknown", "done");
    debited(60, 70);
    assertThat(next.result(TestLedger.exchange(1, 60, 70))).isEqualTo(SETTLED);
  }

  @Test
  void whatExpiresAtOneAccountSettlesNotBeforeItIsApprovedAnewThere() {
    ChainNode node = node();
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    node.policy(RESERVE, people.policy(1, 0, 100, 600));
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");
    ledger.pass(61);
    Awaitility.await().until(() -> waiting(node, VAULT).isEmpty());
    JsonNode atReserve = waiting(node, RESERVE).get(0);
    JsonNode told = Approvers.json(approve(node, RESERVE, atReserve, people.alice));
    assertThat(told.get("accounts").get(0).get("state").asText()).isEqualTo("not_asked");
    debited(0, 0);
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("done");
    debited(60, 70);
    nothingWaits(node);
  }

  @Test
  void whereNobodySaysWhatBecameOfItItsAccountsFindOut() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    approve(node, VAULT, people.alice);
    approve(node, VAULT, people.bob);
    approve(node, RESERVE, people.alice);
    node.loses(message -> message instanceof EndWait || message instanceof Conclude);
    assertThat(approve(node, RESERVE, people.bob)).isEqualTo("done");
    node.loses(message -> false);
    assertThat(waiting(node, VAULT)).hasSize(1);
    // Its time is over, or the next check is due.
    ledger.pass(300);
    nothingWaits(node);
    debited(60, 70);
  }

  @Test
  void anApproverGetsAResponseAfterAnotherSubmissionOfTheChainIsAbandoned() {
    ChainNode node = twoOfThree();
    Body trade = TestLedger.exchange(1, 60, 70);
    assertThat(node.result(trade)).isEqualTo("waits");
    approve(node, VAULT, people.alice);
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("waits");
    node.policy(RESERVE, people.policy(0, 0, 100, 60), 1);
    Id otherRound = grantedByVault(node, trade);
    CompletableFuture<Void> collided = new CompletableFuture<>();
    node.loses(
        message -> {
          if (message instanceof Conclude) {
            collided.complete(null);
          }
          return false;
        });

    var third = approve(node, VAULT, waiting(node, VAULT).get(0), people.carol);
    assertThat(collided).succeedsWithin(Duration.ofSeconds(10));
    node.actors.get(VAULT).tell(new Conclude(otherRound, Conclusion.NOTHING, new long[0]));

    assertThat(ChainNode.words(third)).isEqualTo("done");
    debited(60, 70);
  }

  /** Starts a round as another node would, and leaves it open. */
  private static Id grantedByVault(ChainNode node, Body chain) {
    Id id = new Id(1, 1);
    GrantRound round = new GrantRound(chain, ChainNode.GUARDED);
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    FutureReply reply = new FutureReply();
    node.actors
        .get(VAULT)
        .tell(new GrantRows(id, round.whole(), round.shown(VAULT), deadline, reply));
    assertThat(reply.answer().join().granted()).isNotNull();
    return id;
  }

  @Test
  void thePresentPolicySaysHowManyApproveAndWho() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    approve(node, RESERVE, people.alice);
    approve(node, RESERVE, people.bob);
    approve(node, VAULT, people.alice);
    node.policy(VAULT, people.policy(3, 0, 100, 60), 1);
    JsonNode told = Approvers.json(approve(node, VAULT, waiting(node, VAULT).get(0), people.bob));
    assertThat(told.get("approvals_needed").asInt()).isEqualTo(3);
    assertThat(told.get("approvals_counted").asInt()).isEqualTo(2);
    debited(0, 0);
    assertThat(approve(node, VAULT, people.carol)).isEqualTo("done");
    debited(60, 70);
  }

  @Test
  void whatNoPolicyWantsApprovedAnyMoreSettlesWhenItIsSentAgain() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    node.policy(VAULT, people.policy(0, 0, 100, 60), 1);
    JsonNode told = Approvers.json(node.chain(TestLedger.exchange(1, 60, 70), 10_000));
    assertThat(told.get("accounts").findValuesAsText("account")).containsExactly("10");
    node.policy(RESERVE, people.policy(0, 0, 100, 60), 1);
    assertThat(waiting(node, RESERVE).get(0).get("approvals_needed").asInt()).isZero();
    debited(0, 0);
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("created created");
    assertThat(waiting(node, VAULT)).isEmpty();
    assertThat(waiting(node, RESERVE)).isEmpty();
  }

  @Test
  void approvalsOfARevokedKeyCountAtNoAccount() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    approve(node, VAULT, people.alice);
    approve(node, VAULT, people.bob);
    approve(node, RESERVE, people.alice);
    people.revokeAlice();
    JsonNode told =
        Approvers.json(approve(node, RESERVE, waiting(node, RESERVE).get(0), people.bob));
    assertThat(told.get("accounts").findValuesAsText("approved")).containsExactly("1", "1");
    assertThat(approve(node, RESERVE, people.carol)).isEqualTo("waits");
    debited(0, 0);
    assertThat(approve(node, VAULT, people.carol)).isEqualTo("done");
    debited(60, 70);
  }

  @Test
  void twoKeysOfOnePersonAreOneApproverOfAChainAtEachAccount() {
    SigningKey next = people.rotate(4, people.alice);
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    for (Id account : List.of(VAULT, RESERVE)) {
      assertThat(approve(node, account, people.alice)).isEqualTo("waits");
      assertThat(approve(node, account, next)).isEqualTo("already_approved");
    }
    debited(0, 0);
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("waits");
    assertThat(approve(node, RESERVE, people.bob)).isEqualTo("done");
    debited(60, 70);
  }

  @Test
  void whoeverSubmitsAChainApprovesNoneOfItsLegs() {
    ChainNode node = node();
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    node.policy(RESERVE, people.policy(1, 0, 100, 60));
    assertThat(node.result(people.byAlice(TestLedger.exchange(1, 60, 70)))).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("approver_is_maker");
    assertThat(approve(node, RESERVE, people.alice)).isEqualTo("approver_is_maker");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("waits");
    assertThat(approve(node, RESERVE, people.bob)).isEqualTo("done");
    debited(60, 70);
  }

  @Test
  void aChainCountsByItsRowsWhereWhatWaitsIsBounded() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 1, 1))).isEqualTo("waits");
    assertThat(node.result(TestLedger.exchange(3, 1, 1))).isEqualTo("waits");
    assertThat(node.result(TestLedger.exchange(5, 1, 1))).isEqualTo("approvals_waiting");
    assertThat(node.result(TestLedger.exchange(3, 1, 1))).isEqualTo("waits");
  }

  @Test
  void whoeverApprovesLastAtTheSameTimeOneSettlesItAndBothAreTold() {
    ChainNode node = twoOfThree();
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    approve(node, VAULT, people.alice);
    approve(node, RESERVE, people.alice);
    JsonNode atVault = waiting(node, VAULT).get(0);
    JsonNode atReserve = waiting(node, RESERVE).get(0);
    CompletableFuture<AccountAnswer> one = approve(node, VAULT, atVault, people.bob);
    CompletableFuture<AccountAnswer> other = approve(node, RESERVE, atReserve, people.bob);
    assertThat(ChainNode.words(one)).isIn("done", "waits");
    assertThat(ChainNode.words(other)).isIn("done", "waits");
    nothingWaits(node);
    debited(60, 70);
  }
}
