package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A node that switches to another journal copies the state of its accounts from the previous one.
 */
class CarriedPoliciesTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final String VAULT = JournalIds.of(TestLedger.VAULT);

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final MemoryJournal former = new MemoryJournal();
  private final MemoryJournal present = new MemoryJournal();

  private Owner owner(EntityJournal journal) {
    return new Owner(ACTORS.kit(), ledger, journal);
  }

  private static void set(Owner owner, Policy policy, long ifVersion) {
    assertThat(Owner.words(owner.policy(policy, ifVersion, Id.ZERO))).isEqualTo("done");
  }

  @Test
  void thePolicyAndWhatWaitsUnderItGoOn() throws Exception {
    Owner before = owner(former);
    set(before, people.policy(2, 0, 100, 60), 0);
    assertThat(before.result(1, 5)).isEqualTo("waits");
    assertThat(before.approve(1, people.alice)).isEqualTo("waits");

    CarriedPolicies carried = new CarriedPolicies(present, former);
    assertThat(carried.waiting().toCompletableFuture().get()).containsExactly(VAULT);
    Owner after = owner(carried);
    assertThat(after.approve(1, people.bob)).isEqualTo("done");
    assertThat(ledger.created(1)).isEqualTo(1);
    assertThat(after.result(2, 101)).isEqualTo("policy_refused window_amount");
    assertThat(present.waiting().toCompletableFuture().get()).containsExactly(VAULT);
    assertThat(owner(present).result(3, 101)).isEqualTo("policy_refused window_amount");
  }

  @Test
  void whatWasSetSinceStays() {
    set(owner(former), people.policy(0, 0, 100, 60), 0);
    Owner after = owner(new CarriedPolicies(present, former));
    set(after, people.policy(0, 0, 200, 60), 1);
    Owner next = owner(new CarriedPolicies(present, former));
    assertThat(next.result(1, 150)).isEqualTo("created");
  }
}
