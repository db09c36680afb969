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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Responses while the journal is slow to read or write. */
class SlowJournalTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final int TOO_LATE_S = 61;

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);
  private final Owner owner =
      new Owner(
          ACTORS.kit(), ledger, journal, new GuardSettings(1_024, 256, 4, 120_000, 3_600_000));

  /** One approval is required for transfers, and one for changes. */
  private Policy policy(long aDay) {
    Policy like = people.policy(1, 0, aDay, 60);
    return new Policy(
        false,
        Policy.NO_LIMIT,
        like.windows(),
        like.counterparties(),
        like.approvers(),
        1,
        0,
        60,
        1,
        false,
        Map.of());
  }

  private String approveTooSlowly() throws Exception {
    JsonNode waiting = owner.waiting(0);
    byte[] statement = Base64.getDecoder().decode(waiting.get("statement").asText());
    Id what = Id.parse(waiting.get("id").asText(), "");
    int events = journal.size();
    journal.hesitate();
    var approver = owner.approve(what, people.alice.id(), people.alice.sign(statement));
    Awaitility.await().until(() -> journal.size() == events + 1);
    ledger.pass(TOO_LATE_S);
    journal.confirm();
    return Owner.words(approver);
  }

  /** Senders must not have to guess whether a policy was set if the first connection is slow. */
  @Test
  void whileAPolicyIsReadSendersLearnThatNothingWasBegun() {
    Owner hasty =
        new Owner(
            ACTORS.kit(), ledger, journal, new GuardSettings(1_024, 256, 4, 120_000, 10, 100));
    journal.opensNothing();
    assertThat(Owner.words(hasty.policy(Policy.OPEN, 0, Id.ZERO))).isEqualTo("policy_unavailable");
    assertThat(hasty.result(1, 5)).isEqualTo("policy_unavailable");
    journal.openAll();
    Awaitility.await()
        .until(() -> Owner.words(hasty.policy(Policy.OPEN, 0, Id.ZERO)).equals("done"));
    assertThat(hasty.result(1, 5)).isEqualTo("created");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  /** A request that expires while its last approval is being written has expired. */
  @Test
  void aTransferIsNotDebited() throws Exception {
    assertThat(Owner.words(owner.policy(policy(100), 0, Id.ZERO))).isEqualTo("done");
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    assertThat(approveTooSlowly()).isEqualTo("approval_expired");
    assertThat(owner.waiting(1)).isNull();
    assertThat(ledger.debited()).isZero();
  }

  @Test
  void aPolicyIsNotSet() throws Exception {
    assertThat(Owner.words(owner.policy(policy(100), 0, Id.ZERO))).isEqualTo("done");
    assertThat(Owner.words(owner.policy(policy(200), 1, Id.ZERO))).isEqualTo("waits");
    assertThat(approveTooSlowly()).isEqualTo("approval_expired");
    assertThat(owner.waiting(0)).isNull();
    assertThat(Owner.text(owner.show())).contains("\"version\":1");
  }
}
