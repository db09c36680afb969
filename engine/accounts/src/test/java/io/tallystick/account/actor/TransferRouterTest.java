package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.guard.GuardSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Limits of an unguarded account, and the lifetime of its actor. */
class TransferRouterTest {
  private static final int IN_FLIGHT_MAX = 2;

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestLedger.Node node = new TestLedger().new Node();
  private final AccountActorStats stats = new AccountActorStats();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void transfersBeyondTheLimitAreRefusedUntilOthersHaveSettled() throws Exception {
    Accounts accounts =
        NodeAccounts.alone(
            kit.system(),
            node,
            new MemoryJournal(),
            new AccountSettings(IN_FLIGHT_MAX, 60_000, 1, GuardSettings.defaults()),
            stats);
    node.pause();
    CompletableFuture<AccountAnswer> first = submit(accounts, 1);
    Awaitility.await().until(() -> node.held() == 1);
    CompletableFuture<AccountAnswer> second = submit(accounts, 2);
    assertThatThrownBy(() -> submit(accounts, 3).get(10, TimeUnit.SECONDS))
        .hasMessageContaining("in flight");
    assertThat(stats.refused()).isEqualTo(1);
    node.resume();
    first.get(10, TimeUnit.SECONDS);
    second.get(10, TimeUnit.SECONDS);
    submit(accounts, 4).get(10, TimeUnit.SECONDS);
    assertThat(stats.passed()).isEqualTo(3);
  }

  private static CompletableFuture<AccountAnswer> submit(Accounts accounts, int id) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    return accounts
        .submit(TestLedger.transfer(TestLedger.DESK, id, 100), deadline)
        .toCompletableFuture();
  }

  @Test
  void anActorStaysAsLongAsItsRouterIsUsed() {
    AtomicLong unusedNanos = new AtomicLong();
    List<Integer> active = new CopyOnWriteArrayList<>();
    ActorRef<LocalAccounts.Message> actors =
        kit.spawn(
            LocalAccounts.thin(
                account -> Behaviors.ignore(),
                account -> System.nanoTime() - unusedNanos.get(),
                4,
                active::add));
    actors.tell(
        new LocalAccounts.Deliver(TestLedger.DESK, new AccountCommand.Show(new FutureReply())));
    Awaitility.await().until(() -> active.contains(1));
    active.clear();
    Awaitility.await().until(() -> active.size() > 5);
    assertThat(active).containsOnly(1);
    unusedNanos.set(TimeUnit.MINUTES.toNanos(1));
    Awaitility.await().until(() -> active.contains(0));
  }
}
