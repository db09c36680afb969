package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import io.tallystick.settlement.Body;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Submitters who do not own an account cannot use up its window or its limit of requests in
 * progress.
 */
class AccountActorTest {
  private static final Submitter STRANGER =
      new Submitter("bank-x", 9, 9, 77, new Id(1, 1), Roles.SUBMIT, List.of());

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestLedger ledger = new TestLedger();
  private final TestLedger.Node node = ledger.new Node();
  private final Accounts accounts =
      NodeAccounts.alone(
          kit.system(),
          node,
          new MemoryJournal(),
          new AccountSettings(1, 10, 60_000, 1, GuardSettings.defaults()),
          new AccountActorStats());

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private CompletableFuture<AccountAnswer> submit(Body single) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    return accounts.submit(single, deadline).toCompletableFuture();
  }

  private static Body by(Submitter submitter, Body b) {
    return new Body(b.kind(), b.rows(), b.records(), b.names(), false, b.values(), submitter);
  }

  private static String result(CompletableFuture<AccountAnswer> answer) throws Exception {
    int result = answer.get(10, TimeUnit.SECONDS).outcome().results()[0];
    return TransferResult.of(result).wireName();
  }

  /** Submits a stranger's transfer and the owner's for the same account at the same time. */
  private String besideAStranger(Id account) throws Exception {
    node.pause();
    CompletableFuture<AccountAnswer> others =
        submit(by(STRANGER, TestLedger.transfer(account, 1, 100)));
    Awaitility.await().until(() -> node.held() == 1);
    CompletableFuture<AccountAnswer> own = submit(TestLedger.transfer(account, 2, 100));
    Awaitility.await().until(() -> own.isDone() || node.held() == 2);
    node.resume();
    others.get(10, TimeUnit.SECONDS);
    return result(own);
  }

  @Test
  void whatOthersSubmitTakesNothingOfAGuardedAccountsWindow() throws Exception {
    Policy aDay =
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(new WindowLimit(86_400, 100, Policy.NO_LIMIT)),
            List.of(),
            List.of(),
            0,
            0,
            60,
            0,
            false,
            Map.of());
    accounts
        .setPolicy(TestLedger.VAULT, aDay, 0, Id.ZERO)
        .toCompletableFuture()
        .get(10, TimeUnit.SECONDS);
    assertThat(besideAStranger(TestLedger.VAULT)).isEqualTo("created");
    assertThat(ledger.debited()).isEqualTo(100);
  }

  @Test
  void whatOthersSubmitIsNotCountedAsInFlight() throws Exception {
    assertThat(besideAStranger(TestLedger.DESK))
        .as("the ledger was asked: the desk has no euros")
        .isEqualTo("accounts_must_have_the_same_ledger");
    assertThat(node.lookups()).isEqualTo(1);
  }
}
