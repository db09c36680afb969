package io.tallystick.account.chain;

import static io.tallystick.account.TestLedger.VAULT;
import static io.tallystick.account.chain.Approvers.approve;
import static io.tallystick.account.chain.ChainNode.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.Actors;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.policy.Policy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Alice and Bob belong to one bank, Dave to another. */
class DistinctParticipantsTest {
  @RegisterExtension static final Actors ACTORS = new Actors();

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final SigningKey dave = people.ofOtherBank();
  private final ChainNode node = new ChainNode(ACTORS.kit(), ledger, new MemoryJournal());

  private static Policy twoOf(boolean distinct, SigningKey... keys) {
    List<Id> approvers = Stream.of(keys).map(SigningKey::id).toList();
    return new Policy(
        false, Policy.NO_LIMIT, List.of(), List.of(), approvers, 2, 0, 60, 2, distinct, Map.of());
  }

  private String propose(Policy policy, long ifVersion) {
    FutureReply reply = new FutureReply();
    node.actors.get(VAULT).tell(new AccountCommand.SetPolicy(policy, ifVersion, Id.ZERO, reply));
    return words(reply.answer());
  }

  private void onlyBothBanksApprove() {
    assertThat(approve(node, VAULT, people.alice)).isEqualTo("waits");
    assertThat(approve(node, VAULT, people.bob)).isEqualTo("waits");
    assertThat(approve(node, VAULT, dave)).isEqualTo("done");
  }

  @Test
  void transfersChainsAndPolicyChangesRequireTwoParticipants() {
    node.policy(VAULT, twoOf(true, people.alice, people.bob, dave));
    node.policy(TestLedger.RESERVE, 100);
    assertThat(words(node.single(1, 60))).isEqualTo("waits");
    onlyBothBanksApprove();
    assertThat(node.result(TestLedger.exchange(2, 5, 5))).isEqualTo("waits");
    onlyBothBanksApprove();
    assertThat(ledger.debited()).isEqualTo(65);
    assertThat(propose(twoOf(false, people.alice, people.bob), 1)).isEqualTo("waits");
    onlyBothBanksApprove();
  }

  @Test
  void aPolicyThatNobodyCouldSatisfyIsRefused() {
    assertThat(propose(twoOf(true, people.alice, people.bob), 0))
        .startsWith("policy_invalid distinct_participants");
  }
}
