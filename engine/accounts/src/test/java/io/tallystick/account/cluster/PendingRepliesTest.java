package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.account.TestLedger;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Commands whose response never arrives. */
class PendingRepliesTest {
  private static final Address NODE = new Address("akka", "tallystick", "a", 1);
  private static final int SHARD = 7;

  private final ActorTestKit kit = ActorTestKit.create();
  private final PendingReplies replies = new PendingReplies(kit.system(), "replies");

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private FutureReply send(Duration untilDeadline) {
    FutureReply reply = replies.next();
    long deadlineNanos = System.nanoTime() + untilDeadline.toNanos();
    replies.sent(
        new AccountCommand.Submit(TestLedger.transfer(new Id(0, 1), 1, 1), deadlineNanos, reply),
        SHARD,
        NODE);
    return reply;
  }

  private static void assertEndsWithUnknownOutcome(FutureReply reply) {
    assertThat(reply.answer())
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .isInstanceOfSatisfying(
            TallystickException.class,
            problem -> assertThat(problem.code()).isEqualTo("outcome_unknown"));
  }

  @Test
  void aLostTransferEndsAfterItsDeadlineEvenIfItsShardSeemsNotToHaveMoved() {
    FutureReply inTime = send(Duration.ofMinutes(1));
    FutureReply overdue = send(Duration.ofSeconds(-10));

    assertEndsWithUnknownOutcome(overdue);
    assertThat(inTime.answer()).isNotDone();
  }

  @Test
  void aCommandWhoseCallerWasRefusedMustNotBeSent() {
    for (int i = 0; i < PendingReplies.WAITING_MAX; i++) {
      assertThat(replies.sent(new AccountCommand.Show(replies.next()), SHARD, NODE)).isTrue();
    }
    FutureReply refused = replies.next();

    assertThat(refused.answer()).isCompletedExceptionally();
    assertThat(replies.sent(new AccountCommand.Show(refused), SHARD, NODE)).isFalse();
  }

  @Test
  void aLostTransferEndsBeforeItsDeadlineOnceItsShardRespondsFromAnotherNode() {
    FutureReply lost = send(Duration.ofMinutes(1));

    replies.moved(SHARD, new Address("akka", "tallystick", "b", 1));

    assertEndsWithUnknownOutcome(lost);
  }
}
