package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** If the journal lost a policy that the ledger knows of, its approvals are still required. */
class LostPolicyTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final Policy frozen =
      new Policy(
          true,
          0,
          List.of(),
          List.of(),
          people.policy(2, 0, 1, 60).approvers(),
          2,
          0,
          60,
          2,
          false,
          Map.of());

  private Owner owner(MemoryJournal journal) {
    return new Owner(ACTORS.kit(), ledger, journal);
  }

  private static void onlyAnOperatorSets(Owner owner, long version, Id other) {
    assertThat(Owner.words(owner.policy(Policy.OPEN, version, other))).isEqualTo("policy_lost");
    assertThat(Owner.words(owner.policy(Policy.OPEN, version, Id.ZERO))).isEqualTo("done");
  }

  @Test
  void onlyAnOperatorSetsThePolicyWhereTheJournalIsAnotherOrOlder() {
    MemoryJournal first = new MemoryJournal();
    assertThat(Owner.words(owner(first).policy(frozen, 0, Id.ZERO))).isEqualTo("done");
    Owner elsewhere = owner(new MemoryJournal());
    assertThat(elsewhere.result(1, 5)).isEqualTo("policy_lost");
    onlyAnOperatorSets(elsewhere, 0, people.carol.id());
    assertThat(elsewhere.result(2, 5)).isEqualTo("created");
    Owner back = owner(first);
    assertThat(back.result(3, 5)).isEqualTo("policy_lost");
    onlyAnOperatorSets(back, 1, people.carol.id());
    assertThat(back.result(4, 5)).isEqualTo("created");
  }

  @Test
  void aRetryOfASettledTransferStillGetsItsResult() {
    Owner first = owner(new MemoryJournal());
    assertThat(Owner.words(first.policy(Policy.OPEN, 0, Id.ZERO))).isEqualTo("done");
    assertThat(first.result(1, 5)).isEqualTo("created");

    Owner elsewhere = owner(new MemoryJournal());

    assertThat(elsewhere.result(1, 5)).isEqualTo("exists");
    assertThat(elsewhere.result(1, 6)).isEqualTo("exists_with_different_amount");
    assertThat(elsewhere.result(2, 5)).isEqualTo("policy_lost");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void anApprovalMovesNothingWhileThePolicyIsLost() throws Exception {
    Owner first = owner(new MemoryJournal());
    assertThat(Owner.words(first.policy(people.policy(1, 0, 100, 60), 0, Id.ZERO)))
        .isEqualTo("done");
    assertThat(first.result(1, 5)).isEqualTo("waits");
    byte[] signature = people.alice.sign(first.statement(1));

    Owner elsewhere = owner(new MemoryJournal());

    assertThat(Owner.words(elsewhere.approve(new Id(0, 1), people.alice.id(), signature)))
        .isEqualTo("policy_lost");
    assertThat(ledger.debited()).isZero();
  }
}
