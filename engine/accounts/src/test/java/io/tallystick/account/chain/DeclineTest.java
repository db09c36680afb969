package io.tallystick.account.chain;

import static io.tallystick.account.TestLedger.RESERVE;
import static io.tallystick.account.TestLedger.VAULT;
import static io.tallystick.account.chain.Approvers.approve;
import static io.tallystick.account.chain.Approvers.waiting;
import static io.tallystick.account.chain.ChainNode.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.Actors;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.WaitingCursor;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A declined request never settles, and is never reported as declined if it may have. */
class DeclineTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);
  private final ChainNode node = new ChainNode(ACTORS.kit(), ledger, journal);

  private static byte[] statement(JsonNode request) {
    return Base64.getDecoder().decode(request.get("statement").asText());
  }

  private String decline(JsonNode request, SigningKey key) {
    return words(decline(request, key, Approval.decline(statement(request))));
  }

  private CompletableFuture<AccountAnswer> decline(
      JsonNode request, SigningKey key, byte[] signed) {
    FutureReply reply = new FutureReply();
    node.actors
        .get(VAULT)
        .tell(
            new AccountCommand.Decline(
                Approvers.id(request), key.id(), key.sign(signed), "wrong payee", reply));
    return reply.answer();
  }

  private JsonNode waitingTransfer(int approvals) {
    node.policy(VAULT, people.policy(approvals, 10, 100, 60));
    assertThat(words(node.single(1, 60))).isEqualTo("waits");
    return waiting(node, VAULT).get(0);
  }

  @Test
  void retriesAndLaterApprovalsAreRefusedOnEveryNode() {
    JsonNode request = waitingTransfer(2);
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");
    assertThat(decline(request, people.bob)).isEqualTo("done");
    assertThat(decline(request, people.bob)).isEqualTo("done");
    assertThat(words(approve(node, VAULT, request, people.carol))).isEqualTo("request_declined");

    ledger.pass(3_600);
    ChainNode next = new ChainNode(ACTORS.kit(), ledger, journal);
    assertThat(words(next.single(1, 60))).isEqualTo("request_declined");
    assertThat(words(next.single(1, 5))).isEqualTo("request_declined");
    assertThat(next.result(TestLedger.exchange(1, 5, 5))).isEqualTo("request_declined");
    assertThat(waiting(next, VAULT)).isEmpty();
    assertThat(ledger.debited()).isZero();
    assertThat(words(next.single(2, 5))).isEqualTo("created");
  }

  @Test
  void pastRequestsShowWhoDecidedAndWhyOnEveryNode() throws IOException {
    node.policy(
        VAULT,
        new Policy(
            false,
            1_000,
            List.of(),
            List.of(),
            List.of(people.alice.id(), people.bob.id()),
            1,
            0,
            60,
            0,
            false,
            Map.of(people.bob.id(), "Bob O'Neill")));
    node.single(1, 60);
    decline(waiting(node, VAULT).get(0), people.bob);
    // Enough events for a snapshot, from which the next node reads the decline.
    for (int id = 2; id <= 40; id++) {
      ledger.pass(1);
      node.single(id, 1);
      approve(node, VAULT, people.alice);
    }

    ChainNode next = new ChainNode(ACTORS.kit(), ledger, journal);
    JsonNode first = past(next, WaitingCursor.END, 39);
    assertThat(first.path("ended").findValuesAsText("state")).hasSize(39).containsOnly("settled");
    assertThat(first.at("/ended/0/approved/0/key").asText())
        .isEqualTo(KeyIds.text(people.alice.id()));
    JsonNode last = past(next, WaitingCursor.parse(first.path("cursor").asText()), 39);
    assertThat(last.path("cursor").isNull()).isTrue();
    assertThat(last.path("ended")).hasSize(1);
    assertThat(List.of("state", "declined_by_name", "reason", "amount"))
        .map(field -> last.at("/ended/0/" + field).asText())
        .containsExactly("declined", "Bob O'Neill", "wrong payee", "60");
  }

  private static JsonNode past(ChainNode node, WaitingCursor before, int limit) throws IOException {
    FutureReply reply = new FutureReply();
    node.actors.get(VAULT).tell(new AccountCommand.ShowPast(before, limit, reply));
    return new ObjectMapper().readTree(reply.answer().join().document());
  }

  @Test
  void onlyAListedApproversSignatureOfADeclineCounts() {
    JsonNode request = waitingTransfer(1);
    assertThat(decline(request, SigningKey.generate())).isEqualTo("approver_unknown");
    assertThat(words(decline(request, people.bob, statement(request))))
        .isEqualTo("approval_signature_invalid");
    people.revokeAlice();
    assertThat(decline(request, people.alice)).isEqualTo("approver_key_invalid");
    assertThat(waiting(node, VAULT)).hasSize(1);
  }

  @Test
  void aChainStopsWaitingAtItsOtherAccounts() {
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    node.policy(RESERVE, people.policy(1, 0, 100, 60));
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("waits");
    JsonNode request = waiting(node, VAULT).get(0);
    assertThat(words(approve(node, VAULT, request, people.alice))).isEqualTo("waits");

    assertThat(decline(request, people.bob)).isEqualTo("done");
    assertThat(node.result(TestLedger.exchange(1, 60, 70))).isEqualTo("request_declined");
    await().atMost(PATIENCE).until(() -> waiting(node, RESERVE).isEmpty());
    assertThat(ledger.debited(RESERVE)).isZero();
  }

  @Test
  void aTransferWhoseResultWasLostIsNotDeclined() {
    JsonNode request = waitingTransfer(1);
    node.node.loseAnswers(true);
    assertThat(words(approve(node, VAULT, request, people.alice))).isEqualTo("outcome_unknown");
    // The actor's own check may find the transfer first.
    assertThat(decline(request, people.bob)).isIn("decline_too_late", "approval_not_found");
    assertThat(ledger.debited()).isEqualTo(60);
  }

  @Test
  void aDeclinedPolicyStaysDeclinedUntilThereIsANewerOne() {
    node.policy(VAULT, needsOneApproval(1));
    assertThat(propose(needsOneApproval(2), 1)).isEqualTo("waits");
    assertThat(decline(waiting(node, VAULT).get(0), people.bob)).isEqualTo("done");
    assertThat(propose(needsOneApproval(2), 1)).isEqualTo("request_declined");

    assertThat(propose(needsOneApproval(3), 1)).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("done");
    assertThat(propose(needsOneApproval(2), 2)).isEqualTo("waits");
  }

  private Policy needsOneApproval(long transferMax) {
    return new Policy(
        false,
        transferMax,
        List.of(),
        List.of(),
        List.of(people.bob.id()),
        1,
        0,
        60,
        1,
        false,
        Map.of());
  }

  private String propose(Policy policy, long ifVersion) {
    FutureReply reply = new FutureReply();
    node.actors.get(VAULT).tell(new AccountCommand.SetPolicy(policy, ifVersion, Id.ZERO, reply));
    return words(reply.answer());
  }
}
