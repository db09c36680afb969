package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Order, limits and lifetime of ordinary accounts' actors on a single node. */
class OrdinaryAccountTest {
  private static final long MINUTE_MS = 60_000;
  private static final long FIRST = 100;

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestLedger ledger = new TestLedger();
  private final TestLedger.Node node = ledger.new Node();
  private final AccountActorStats stats = new AccountActorStats();
  private Accounts accounts;
  private long transfers;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void start(int inFlightMax, int actorsMax, long idleMs) {
    OrdinaryAccounts.open(ledger, FIRST, 50);
    AccountSettings settings =
        new AccountSettings(inFlightMax, actorsMax, idleMs, 1, GuardSettings.defaults());
    accounts = NodeAccounts.alone(kit.system(), node, new MemoryJournal(), settings, stats);
  }

  private CompletableFuture<AccountAnswer> pay(long account) {
    return pay(account, MINUTE_MS);
  }

  private CompletableFuture<AccountAnswer> pay(long account, long timeoutMs) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    return accounts
        .submit(TestLedger.transfer(new Id(0, account), ++transfers, 1), deadline)
        .toCompletableFuture();
  }

  private static String result(CompletableFuture<AccountAnswer> answer) {
    return answer
        .handle(
            (given, problem) ->
                problem == null
                    ? TransferResult.of(given.outcome().results()[0]).wireName()
                    : WireErrors.known(problem).code())
        .orTimeout(20, TimeUnit.SECONDS)
        .join();
  }

  @Test
  void transfersBeyondTheLimitAreRefusedUntilOthersHaveSettled() {
    start(2, 10, MINUTE_MS);
    node.pause();
    var inFlight = List.of(pay(FIRST), pay(FIRST), pay(FIRST + 1));
    assertThat(result(pay(FIRST))).isEqualTo("account_busy");
    node.resume();
    assertThat(inFlight).map(OrdinaryAccountTest::result).containsOnly("created");
    assertThat(result(pay(FIRST))).isEqualTo("created");
    assertThat(stats.refused()).isEqualTo(1);
    assertThat(stats.passed()).isEqualTo(4);
  }

  @Test
  void anAccountsTransfersSettleInTheirOrderOfArrivalThroughLookupsAndEvictions() {
    start(4_096, 1, MINUTE_MS);
    int accountCount = 7;
    var answers = IntStream.range(0, 1_400).mapToObj(i -> pay(FIRST + i % accountCount)).toList();
    assertThat(answers).map(OrdinaryAccountTest::result).containsOnly("created");
    for (int i = accountCount; i < answers.size(); i++) {
      assertThat(answers.get(i).join().outcome().timestamps()[0])
          .isGreaterThan(answers.get(i - accountCount).join().outcome().timestamps()[0]);
    }
  }

  @Test
  void theNumberOfLiveActorsIsBounded() {
    start(1, 5, MINUTE_MS);
    for (int i = 0; i < 50; i++) {
      assertThat(result(pay(FIRST + i))).isEqualTo("created");
    }
    Awaitility.await().until(() -> stats.active() == 5);
  }

  @Test
  void anEvictedActorHasNoSuccessorWhileItsTransfersAreInFlight() {
    start(1, 1, MINUTE_MS);
    node.pause();
    var first = pay(FIRST);
    Awaitility.await().until(() -> node.held() == 1);
    pay(FIRST + 1);
    Awaitility.await().until(() -> node.held() == 2);
    var second = pay(FIRST);
    pay(FIRST + 2);
    Awaitility.await().until(() -> node.held() >= 3);
    assertThat(stats.passed()).as("the second one waits").isEqualTo(3);
    node.resume();
    assertThat(List.of(first, second)).map(OrdinaryAccountTest::result).containsOnly("created");
  }

  @Test
  void anIdleActorStopsAndTheNextTransferStartsAnother() {
    start(1, 10, 20);
    assertThat(result(pay(FIRST))).isEqualTo("created");
    Awaitility.await().until(() -> stats.active() == 0);
    assertThat(result(pay(FIRST))).isEqualTo("created");
  }

  @Test
  void aTransferPastItsDeadlineIsNotSubmitted() {
    start(1, 10, MINUTE_MS);
    assertThat(result(pay(FIRST, -1))).isEqualTo("deadline_passed");
    assertThat(ledger.debited(new Id(0, FIRST))).isZero();
  }

  @Test
  void transfersOfAnUnknownAccountGetNoActorAndItIsLookedUpAgain() {
    start(1, 10, MINUTE_MS);
    node.pause();
    var attempts = List.of(pay(999), pay(999));
    Awaitility.await().until(() -> node.held() == 2);
    node.resume();
    assertThat(attempts).map(OrdinaryAccountTest::result).containsOnly("debit_account_not_found");
    assertThat(stats.active()).isZero();

    OrdinaryAccounts.open(ledger, 999, 1);
    assertThat(result(pay(999))).isEqualTo("created");
    assertThat(stats.passed()).isEqualTo(1);
  }
}
