package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A request that is repeated because its response was lost is reported as done. */
class LostAnswerTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final Owner owner =
      new Owner(
          ACTORS.kit(),
          ledger,
          new MemoryJournal(),
          new GuardSettings(1_024, 256, 4, 120_000, 3_600_000));

  private void set(Policy policy, long ifVersion, String answer) {
    assertThat(Owner.words(owner.policy(policy, ifVersion, Id.ZERO))).isEqualTo(answer);
  }

  @Test
  void theLastApprovalOfATransferIsAnsweredWithItsResultAgain() throws Exception {
    set(people.policy(1, 0, 100, 60), 0, "done");
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    byte[] signature = people.alice.sign(owner.statement(1));
    owner.node.loseAnswers(true);
    assertThat(Owner.words(owner.approve(new Id(0, 1), people.alice.id(), signature)))
        .isEqualTo("outcome_unknown");
    owner.node.loseAnswers(false);
    for (int time = 0; time < 2; time++) {
      assertThat(Owner.text(owner.approve(new Id(0, 1), people.alice.id(), signature)))
          .contains("\"state\":\"settled\",\"result\":\"exists\"");
    }
    assertThat(ledger.created(1)).isEqualTo(1);
    // A transfer from another account does not affect this one.
    ledger.apply(TestLedger.transfer(TestLedger.SHOP, 2, 1));
    assertThat(Owner.words(owner.approve(new Id(0, 2), people.alice.id(), signature)))
        .isEqualTo("approval_not_found");
  }

  @Test
  void aPolicyThatWasSetIsAnsweredAsSetAgain() {
    Policy first = people.policy(1, 0, 100, 60);
    set(first, 0, "done");
    set(first, 0, "done");
    set(people.policy(1, 0, 200, 60), 0, "version_conflict");
    set(people.policy(1, 0, 200, 60), 1, "done");
    set(first, 0, "version_conflict");
  }

  @Test
  void theLastApprovalOfAPolicyIsAnsweredWithThePolicyAgain() throws Exception {
    Policy like = people.policy(0, 0, 100, 60);
    Policy guarded =
        new Policy(
            false,
            Policy.NO_LIMIT,
            like.windows(),
            like.counterparties(),
            like.approvers(),
            0,
            0,
            60,
            1,
            false,
            Map.of());
    set(guarded, 0, "done");
    set(like, 1, "waits");
    JsonNode proposal = owner.waiting(0);
    Id what = Id.parse(proposal.get("id").asText(), "");
    byte[] signature =
        people.bob.sign(Base64.getDecoder().decode(proposal.get("statement").asText()));
    for (int time = 0; time < 2; time++) {
      assertThat(Owner.text(owner.approve(what, people.bob.id(), signature)))
          .contains("\"version\":2");
    }
  }
}
