package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.FutureReply;
import io.tallystick.account.TestLedger;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** An account's actor whose callers wait on another node. */
class DirectResponsesTest {
  private static final int LIMIT = AccountActor.DIRECT_ROOM_MIN + 2;

  private static final class Caller extends FutureReply {
    @Override
    public ReturnPath returnPath() {
      return new ReturnPath(1, 1);
    }
  }

  private final List<Boolean> direct = new ArrayList<>();
  private final List<CompletableFuture<Outcome>> submitted = new ArrayList<>();
  private final AccountEngine engine =
      new TestLedger().new Node() {
        @Override
        public CompletionStage<Outcome> submit(Body body, long deadlineNanos, ReturnPath path) {
          direct.add(path != null);
          submitted.add(new CompletableFuture<>());
          return submitted.get(submitted.size() - 1);
        }
      };
  private final BehaviorTestKit<AccountCommand> actor =
      BehaviorTestKit.create(AccountActor.create(engine, LIMIT, new AccountActorStats()));

  private Caller pay() {
    Caller caller = new Caller();
    actor.run(transfer(caller));
    return caller;
  }

  private static AccountCommand.Submit transfer(Caller caller) {
    long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    return new AccountCommand.Submit(
        TestLedger.transfer(TestLedger.DESK, 1, 1), deadlineNanos, caller);
  }

  @Test
  void theLimitCountsDirectResponsesAndNearItResponsesPassTheActor() {
    for (int i = 0; i < LIMIT; i++) {
      assertThat(pay().answer()).isNotDone();
    }
    assertThat(direct.subList(0, 2)).containsOnly(true);
    assertThat(direct.subList(2, LIMIT)).containsOnly(false);
    assertThat(pay().answer())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("too many transfers");
  }

  /** As many callers as the limit allows must never be refused. */
  @Test
  void withALowLimitEveryResponsePassesTheActor() {
    BehaviorTestKit.create(AccountActor.create(engine, 8, new AccountActorStats()))
        .run(transfer(new Caller()));
    assertThat(direct).containsExactly(false);
  }

  @Test
  void noticesThatNeverArriveLeakNoCount() {
    for (int i = 0; i < 100; i++) {
      pay();
      submitted.get(i).completeExceptionally(new TimeoutException());
    }
    assertThat(direct).hasSize(100).containsOnly(true);
  }
}
