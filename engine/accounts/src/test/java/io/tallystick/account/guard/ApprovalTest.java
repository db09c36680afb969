package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.WaitingCursor;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.participant.SampleMembers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.Ed25519Verifier;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers and policy changes that wait for signatures. */
class ApprovalTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final ObjectMapper JSON = new ObjectMapper();

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final SigningKey alice = SigningKey.generate();
  private final SigningKey bob = SigningKey.generate();
  private final SigningKey carol = SigningKey.generate();
  private final SigningKey reader = SigningKey.generate();

  @BeforeEach
  void members() {
    int approve = Roles.APPROVE | Roles.READ | Roles.ADMIN;
    // Only the owner's keys may propose a policy, and the vault is the operator's.
    ParticipantView bank =
        new ParticipantView(
            1,
            "bank-a",
            "Bank A",
            approve | Roles.OPERATOR,
            false,
            0,
            1,
            SampleMembers.ADDED,
            0,
            1);
    ledger
        .members()
        .take(
            bank,
            List.of(
                SampleMembers.key(1, alice, approve, 0, 0, false),
                SampleMembers.key(2, bob, approve, 0, 0, false),
                SampleMembers.key(3, carol, approve, 0, 0, false),
                SampleMembers.key(4, reader, approve, 0, 0, false)));
  }

  /** Updates a key in the directory. */
  private void know(int number, SigningKey key, int roles, boolean revoked) {
    long until = revoked ? ledger.now() : 0;
    ledger
        .members()
        .take(
            ledger.members().participant("bank-a").orElseThrow(),
            List.of(SampleMembers.key(number, key, roles, 0, until, revoked)));
  }

  private Policy policy(int approvals, long above, int changeApprovals, long limit) {
    return new Policy(
        false,
        Policy.NO_LIMIT,
        List.of(new WindowLimit(86_400, limit, Policy.NO_LIMIT)),
        List.of(),
        List.of(alice.id(), bob.id(), reader.id()),
        approvals,
        above,
        60,
        changeApprovals,
        false,
        Map.of());
  }

  private Owner owner() {
    return new Owner(ACTORS.kit(), ledger, journal);
  }

  private Owner ownerWith(Policy policy) {
    Owner owner = owner();
    assertThat(Owner.words(owner.policy(policy, 0, Id.ZERO))).isEqualTo("done");
    return owner;
  }

  @Test
  void aTransferIsSettledWhenAsManyApprovedAsItNeeds() throws Exception {
    Owner owner = ownerWith(policy(2, 10, 0, 1_000));
    assertThat(owner.result(1, 10)).isEqualTo("created");
    assertThat(owner.result(2, 11)).isEqualTo("waits");
    assertThat(owner.result(2, 11)).isEqualTo("waits");
    assertThat(owner.approve(2, alice)).isEqualTo("waits");
    assertThat(owner.approve(2, alice)).isEqualTo("already_approved");
    assertThat(ledger.debited()).isEqualTo(10);
    assertThat(owner.approve(2, bob)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(21);
    assertThat(owner.waiting(2)).isNull();
    assertThat(owner.result(2, 11)).isEqualTo("exists");
  }

  @Test
  void aTransferWaitsForNobodyWhoseKeyIsGone() throws Exception {
    Owner owner = ownerWith(policy(2, 10, 0, 1_000));
    assertThat(owner.result(1, 11)).isEqualTo("waits");
    know(1, alice, Roles.APPROVE, true);
    assertThat(owner.result(2, 11)).as("two are left").isEqualTo("waits");
    know(2, bob, Roles.APPROVE, true);
    know(4, reader, Roles.APPROVE, true);
    assertThat(owner.result(3, 11)).isEqualTo("approvers_gone");
    assertThat(owner.result(1, 11)).as("it waits already").isEqualTo("waits");
    assertThat(owner.result(4, 10)).as("it needs none").isEqualTo("created");
  }

  @Test
  void whatWaitsIsListedPageByPageOldestFirst() throws Exception {
    Owner owner = ownerWith(policy(1, 0, 0, 1_000));
    List<Long> ids = List.of(9L, 3L, 7L, 5L);
    for (long id : ids) {
      assertThat(owner.result(id, 5)).isEqualTo("waits");
      ledger.pass(1);
    }
    List<Long> seen = new ArrayList<>();
    WaitingCursor after = null;
    do {
      JsonNode page = JSON.readTree(Owner.text(owner.waiting(after, 3)));
      page.get("waiting").forEach(one -> seen.add(one.get("id").asLong()));
      JsonNode cursor = page.get("cursor");
      after = cursor.isNull() ? null : WaitingCursor.parse(cursor.asText());
    } while (after != null);
    assertThat(seen).isEqualTo(ids);
    assertThat(owner.approve(3, alice)).isEqualTo("done");
    JsonNode left = JSON.readTree(Owner.text(owner.waiting(null, 100)));
    assertThat(left.get("waiting")).hasSize(3);
    assertThat(JSON.readTree(Owner.text(owner.show())).get("waiting_count").asInt()).isEqualTo(3);
  }

  @Test
  void whatWaitsAndWhoApprovedOutlivesASnapshot() throws Exception {
    Owner owner = ownerWith(policy(2, 0, 0, 1_000));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(owner.approve(1, alice)).isEqualTo("waits");
    assertThat(owner.result(2, 5)).isEqualTo("waits");
    for (int version = 1; version <= GuardJournal.SNAPSHOT_EVERY; version++) {
      assertThat(Owner.words(owner.policy(policy(2, 0, 0, 1_000), version, Id.ZERO)))
          .isEqualTo("done");
    }
    String before = Owner.text(owner.waiting(null, 10));
    Owner next = owner();
    assertThat(Owner.text(next.waiting(null, 10))).isEqualTo(before);
    assertThat(journal.read()).isLessThan(GuardJournal.SNAPSHOT_EVERY);
    assertThat(next.approve(1, bob)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void onlyApproversWithTheRoleAndARightSignatureCount() throws Exception {
    Owner owner = ownerWith(policy(1, 0, 0, 1_000));
    know(4, reader, Roles.READ, false);
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(owner.result(2, 5)).isEqualTo("waits");
    assertThat(owner.approve(1, carol)).isEqualTo("approver_unknown");
    assertThat(owner.approve(1, reader)).isEqualTo("approver_key_invalid");
    byte[] ofAnother = alice.sign(owner.statement(2));
    assertThat(Owner.words(owner.approve(new Id(0, 1), alice.id(), ofAnother)))
        .isEqualTo("approval_signature_invalid");
    assertThat(Owner.words(owner.approve(new Id(0, 3), alice.id(), ofAnother)))
        .isEqualTo("approval_not_found");
    assertThat(ledger.debited()).isZero();
  }

  @Test
  void whoApprovedIsProvedByWhatIsShown() throws Exception {
    Owner owner = ownerWith(policy(2, 0, 0, 1_000));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(owner.approve(1, bob)).isEqualTo("waits");
    // Another owner reads the same from the journal.
    Owner next = owner();
    JsonNode shown = next.waiting(1);
    JsonNode approved = shown.get("approved").get(0);
    Base64.Decoder base64 = Base64.getDecoder();
    assertThat(
            new Ed25519Verifier()
                .verifies(
                    bob.id(),
                    base64.decode(approved.get("public_key").asText()),
                    base64.decode(shown.get("statement").asText()),
                    base64.decode(approved.get("signature").asText())))
        .isTrue();
  }

  @Test
  void whatWaitsTooLongExpires() throws Exception {
    Owner owner = ownerWith(policy(1, 0, 0, 1_000));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    byte[] signature = alice.sign(owner.statement(1));
    ledger.pass(61);
    assertThat(Owner.words(owner.approve(new Id(0, 1), alice.id(), signature)))
        .isIn("approval_expired", "approval_not_found");
    Awaitility.await().until(() -> owner.waiting(1) == null);
    assertThat(ledger.debited()).isZero();
  }

  @Test
  void limitsAreJudgedAgainWhenTheLastApproves() throws Exception {
    Owner owner = ownerWith(policy(1, 50, 0, 100));
    assertThat(owner.result(1, 80)).isEqualTo("waits");
    assertThat(owner.result(2, 50)).isEqualTo("created");
    assertThat(owner.approve(1, alice)).isEqualTo("policy_refused window_amount");
    assertThat(owner.waiting(1)).isNull();
    assertThat(ledger.debited()).isEqualTo(50);
  }

  @Test
  void whatWasApprovedBeforeACrashIsSettledByTheNextOwner() throws Exception {
    Owner owner = ownerWith(policy(1, 0, 0, 1_000));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    byte[] signature = alice.sign(owner.statement(1));
    owner.node.pause();
    owner.approve(new Id(0, 1), alice.id(), signature);
    Awaitility.await().until(() -> owner.node.held() == 1);
    Owner next = owner();
    next.show();
    Awaitility.await().until(() -> ledger.debited() == 5);
    owner.node.resume();
    assertThat(ledger.debited()).isEqualTo(5);
    Awaitility.await().until(() -> next.waiting(1) == null);
  }

  @Test
  void aSignatureIsNotTakenByAnActorThatAnotherHasFollowed() throws Exception {
    Owner owner = ownerWith(policy(2, 10, 0, 1_000));
    assertThat(owner.result(1, 11)).isEqualTo("waits");
    byte[] signature = alice.sign(owner.statement(1));
    assertThat(owner().result(2, 10)).isEqualTo("created");
    int events = journal.size();
    assertThat(Owner.words(owner.approve(new Id(0, 1), alice.id(), signature)))
        .isEqualTo("policy_unavailable");
    assertThat(journal.size()).isEqualTo(events);
  }

  @Test
  void aChangeOfThePolicyNeedsAnApproverWhoIsNotItsMaker() throws Exception {
    Owner owner = ownerWith(policy(0, 0, 1, 100));
    Policy wider = policy(0, 0, 1, 900);
    assertThat(Owner.words(owner.policy(wider, 1, alice.id()))).isEqualTo("waits");
    JsonNode proposal = owner.waiting(0);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] statement = Base64.getDecoder().decode(proposal.get("statement").asText());
    assertThat(Owner.words(owner.approve(what, alice.id(), alice.sign(statement))))
        .isEqualTo("approver_is_maker");
    assertThat(owner.result(1, 101)).isEqualTo("policy_refused window_amount");
    assertThat(Owner.words(owner.approve(what, bob.id(), bob.sign(statement)))).isEqualTo("done");
    assertThat(owner.result(1, 101)).isEqualTo("created");
    assertThat(owner.waiting(0)).isNull();
  }

  @Test
  void aRevokedKeysApprovalOfANewPolicyCountsNoMore() throws Exception {
    Owner owner = ownerWith(policy(0, 0, 2, 100));
    assertThat(Owner.words(owner.policy(policy(0, 0, 2, 900), 1, carol.id()))).isEqualTo("waits");
    JsonNode proposal = owner.waiting(0);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] statement = Base64.getDecoder().decode(proposal.get("statement").asText());
    assertThat(Owner.words(owner.approve(what, alice.id(), alice.sign(statement))))
        .isEqualTo("waits");
    know(1, alice, Roles.APPROVE, true);
    assertThat(Owner.words(owner.approve(what, bob.id(), bob.sign(statement)))).isEqualTo("waits");
    assertThat(owner.result(1, 101)).isEqualTo("policy_refused window_amount");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPolicyWhoseProposerMaySetNoneAnyMoreTakesNoEffect(boolean revoked) throws Exception {
    Owner owner = ownerWith(policy(0, 0, 1, 100));
    assertThat(Owner.words(owner.policy(policy(0, 0, 1, 900), 1, carol.id()))).isEqualTo("waits");
    JsonNode proposal = owner.waiting(0);
    assertThat(proposal.get("proposed_by").asText()).isEqualTo(KeyIds.text(carol.id()));
    know(3, carol, revoked ? Roles.ADMIN : Roles.APPROVE, revoked);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] statement = Base64.getDecoder().decode(proposal.get("statement").asText());
    assertThat(Owner.words(owner.approve(what, bob.id(), bob.sign(statement))))
        .isEqualTo("submitter_not_authorised");
    assertThat(owner.waiting(0)).isNull();
    assertThat(owner.result(1, 101)).isEqualTo("policy_refused window_amount");
  }

  @Test
  void whoCannotApproveIsNoApproverOfANewPolicy() {
    know(4, reader, Roles.READ, false);
    Owner owner = owner();
    assertThat(Owner.words(owner.policy(policy(0, 0, 1, 100), 0, Id.ZERO)))
        .isEqualTo("policy_invalid");
    know(4, reader, Roles.APPROVE, false);
    assertThat(Owner.words(owner.policy(policy(0, 0, 1, 100), 0, Id.ZERO))).isEqualTo("done");
    know(4, reader, Roles.APPROVE, true);
    assertThat(Owner.words(owner.policy(policy(0, 0, 1, 900), 1, carol.id())))
        .as("one that is there already may stay")
        .isEqualTo("waits");
  }

  @Test
  void anOperatorSetsThePolicyWhoseApproversAreGone() {
    Owner owner = ownerWith(policy(0, 0, 2, 100));
    know(1, alice, Roles.APPROVE, true);
    assertThat(Owner.words(owner.policy(policy(0, 0, 0, 900), 1, Id.ZERO)))
        .as("two are left, as many as are asked")
        .isEqualTo("waits");
    know(2, bob, Roles.APPROVE, true);
    know(4, reader, Roles.APPROVE, true);
    assertThat(Owner.words(owner.policy(policy(0, 0, 0, 900), 1, carol.id())))
        .isEqualTo("approvers_gone");
    assertThat(Owner.words(owner.policy(policy(0, 0, 0, 800), 1, Id.ZERO))).isEqualTo("done");
    assertThat(owner.result(1, 101)).isEqualTo("created");
  }

  @Test
  void whoIsLeftOfTooFewApproversAgreesToWhatAnOperatorSets() throws Exception {
    Owner owner = ownerWith(policy(0, 0, 2, 100));
    know(1, alice, Roles.APPROVE, true);
    know(4, reader, Roles.APPROVE, true);
    assertThat(Owner.words(owner.policy(policy(0, 0, 0, 900), 1, Id.ZERO))).isEqualTo("waits");
    JsonNode proposal = owner.waiting(0);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] statement = Base64.getDecoder().decode(proposal.get("statement").asText());
    assertThat(Owner.words(owner.approve(what, bob.id(), bob.sign(statement)))).isEqualTo("done");
    assertThat(owner.result(1, 101)).isEqualTo("created");
  }

  @Test
  void onlySoMuchWaits() {
    Owner owner = ownerWith(policy(1, 0, 0, 1_000));
    for (int id = 1; id <= 4; id++) {
      assertThat(owner.result(id, 1)).isEqualTo("waits");
    }
    assertThat(owner.result(5, 1)).isEqualTo("approvals_waiting");
  }
}
