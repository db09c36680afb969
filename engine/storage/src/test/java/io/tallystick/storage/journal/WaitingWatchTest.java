package io.tallystick.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.NodeAccounts;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.participant.SampleMembers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After a restart without requests for the account, waiting requests are still completed or expire.
 */
@Tag("ci")
class WaitingWatchTest {
  private static final long HOUR_S = 3_600;

  private final ActorTestKit before = ActorTestKit.create();
  private final ActorTestKit after = ActorTestKit.create();
  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();

  @AfterEach
  void stop() {
    before.shutdownTestKit();
    after.shutdownTestKit();
  }

  private NodeAccounts node(ActorTestKit kit) {
    return NodeAccounts.alone(
        kit.system(),
        ledger.new Node(0),
        journal,
        AccountSettings.defaults(),
        new AccountActorStats());
  }

  @Test
  void whatExpiredWhileNobodyWasThereEndsOnceTheLeaderLooks() throws Exception {
    SigningKey approver = SigningKey.generate();
    ParticipantView bank =
        new ParticipantView(
            1, "bank-a", "Bank A", Roles.APPROVE, false, 0, 1, SampleMembers.ADDED, 0, 1);
    ledger
        .members()
        .take(bank, List.of(SampleMembers.key(1, approver, Roles.APPROVE, 0, 0, false)));
    NodeAccounts first = node(before);
    Policy policy =
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(),
            List.of(),
            List.of(approver.id()),
            1,
            0,
            HOUR_S,
            0,
            false,
            Map.of());
    first
        .setPolicy(TestLedger.VAULT, policy, 0, Id.ZERO)
        .toCompletableFuture()
        .get(10, TimeUnit.SECONDS);
    assertThat(
            first
                .submit(
                    TestLedger.transfer(TestLedger.VAULT, 1, 5),
                    System.nanoTime() + TimeUnit.SECONDS.toNanos(10))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS)
                .waits())
        .isTrue();
    before.shutdownTestKit();
    ledger.pass(2 * HOUR_S);
    int events = journal.size();
    AtomicBoolean leads = new AtomicBoolean();
    WaitingWatch.begin(
        after.system(),
        leads::get,
        () -> CompletableFuture.completedStage(true),
        node(after),
        Duration.ofMillis(20));
    await().during(Duration.ofMillis(200)).until(() -> journal.size() == events);
    leads.set(true);
    await().until(() -> journal.size() == events + 1);
  }
}
