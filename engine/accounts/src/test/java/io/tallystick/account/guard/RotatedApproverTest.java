package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** During a rotation two keys are valid, but their holder counts as one person. */
class RotatedApproverTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final SigningKey next = people.rotate(4, people.alice);
  private final SigningKey last = people.rotate(5, next);

  private Owner ownerWith(Policy policy) {
    Owner owner = new Owner(ACTORS.kit(), ledger, new MemoryJournal());
    assertThat(Owner.words(owner.policy(policy, 0, Id.ZERO))).isEqualTo("done");
    return owner;
  }

  @Test
  void nobodyApprovesTwiceWithTheKeyThatReplacedHisOwn() throws Exception {
    Owner owner = ownerWith(people.policy(2, 0, 100, 60));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    assertThat(owner.approve(1, next)).isEqualTo("already_approved");
    assertThat(owner.approve(1, last)).isEqualTo("already_approved");
    assertThat(ledger.debited()).isZero();
    assertThat(owner.approve(1, people.bob)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void whoseApprovalEndedWithHisKeyApprovesAnewWithTheNext() throws Exception {
    Owner owner = ownerWith(people.policy(2, 0, 100, 60));
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    people.revokeAlice();
    assertThat(owner.approve(1, next)).isEqualTo("waits");
    assertThat(owner.waiting(1).get("approvals_counted").asInt()).isEqualTo(1);
    assertThat(owner.approve(1, people.bob)).isEqualTo("done");
  }

  @Test
  void nobodyApprovesWithOneKeyWhatHeSubmittedWithAnother() throws Exception {
    Owner owner = ownerWith(people.policy(1, 0, 100, 60));
    Body own = people.byAlice(TestLedger.transfer(1, 5));
    assertThat(Owner.words(owner.submit(own))).isEqualTo("waits");
    assertThat(owner.approve(1, last)).isEqualTo("approver_is_maker");
    // Another node only forwards the key's number.
    Body passedOn = Approvers.by(Submitter.ofKey(5), TestLedger.transfer(2, 5));
    assertThat(Owner.words(owner.submit(passedOn))).isEqualTo("waits");
    assertThat(owner.approve(2, people.alice)).isEqualTo("approver_is_maker");
    assertThat(ledger.debited()).isZero();
    assertThat(owner.approve(2, people.bob)).isEqualTo("done");
  }

  @Test
  void nobodyApprovesWithOneKeyThePolicyThatHeProposedWithAnother() throws Exception {
    Policy open = people.policy(0, 0, 100, 60);
    Policy guarded =
        new Policy(
            false,
            Policy.NO_LIMIT,
            open.windows(),
            open.counterparties(),
            open.approvers(),
            0,
            0,
            60,
            1,
            false,
            Map.of());
    Owner owner = ownerWith(guarded);
    assertThat(Owner.words(owner.policy(open, 1, last.id()))).isEqualTo("waits");
    JsonNode proposal = owner.waiting(0);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] statement = Base64.getDecoder().decode(proposal.get("statement").asText());
    for (SigningKey own : new SigningKey[] {people.alice, next, last}) {
      assertThat(Owner.words(owner.approve(what, own.id(), own.sign(statement))))
          .isEqualTo("approver_is_maker");
    }
  }
}
