package io.tallystick.account.chain;

import static io.tallystick.account.TestLedger.SHOP;
import static io.tallystick.account.TestLedger.VAULT;
import static io.tallystick.account.chain.Approvers.approve;
import static io.tallystick.account.chain.Approvers.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.TestLedger.Leg;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The vault is the guarded agent of escrows from the shop to the account 9. */
class AgentDecisionTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private static final Id PAYEE = new Id(0, 9);
  private static final long HOLD = 100;

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);
  private final ChainNode node = new ChainNode(ACTORS.kit(), ledger, journal);

  private void hold(boolean escrow) {
    Body hold = TestLedger.chain(new Leg(HOLD, SHOP, PAYEE, 500));
    TransferRequest.flags(
        hold.records(), 0, TransferFlags.PENDING | (escrow ? TransferFlags.ESCROW : 0));
    TransferRequest.pendingId(hold.records(), 0, 0, escrow ? VAULT.low() : 0);
    TransferRequest.timeout(hold.records(), 0, 3_600);
    assertThat(ledger.apply(hold).results()).containsExactly(0);
  }

  private static Body release() {
    Body chain = TestLedger.chain(new Leg(1, VAULT, SHOP, 1), new Leg(2, SHOP, PAYEE, 320));
    TransferRequest.flags(chain.records(), 128, TransferFlags.POST_PENDING_TRANSFER);
    TransferRequest.pendingId(chain.records(), 128, 0, HOLD);
    return chain;
  }

  @Test
  void approversMustApproveWhateverTheAmountAlsoAfterARestart() {
    node.policy(VAULT, people.policy(2, 50, 100, 60));
    hold(true);
    assertThat(node.result(release())).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");

    ChainNode next = new ChainNode(ACTORS.kit(), ledger, journal);
    assertThat(next.result(release())).isEqualTo("waits");
    assertThat(waiting(next, VAULT).get(0).get("approvals_needed").asInt()).isEqualTo(2);
    assertThat(ledger.debited(SHOP)).isZero();
    assertThat(approve(next, VAULT, people.bob)).isEqualTo("done");
    assertThat(ledger.debited(SHOP)).isEqualTo(320);
  }

  @Test
  void aPolicyThatAlwaysRequiresApprovalsAsksOnce() {
    node.policy(VAULT, people.policy(1, 0, 100, 60));
    hold(true);
    assertThat(node.result(release())).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("done");
    assertThat(ledger.debited(SHOP)).isEqualTo(320);
  }

  @Test
  void aPolicyWithoutApprovalsCountsTheDecisionOnce() throws Exception {
    node.policy(VAULT, 1);
    hold(true);
    assertThat(node.result(release())).isEqualTo("created created");
    assertThat(node.used(VAULT)).isEqualTo("1");
  }

  @Test
  void aChainWithAnOrdinaryHoldIsJudgedByItsAmount() {
    node.policy(VAULT, people.policy(2, 50, 100, 60));
    hold(false);
    assertThat(node.result(release())).isEqualTo("created created");
  }
}
