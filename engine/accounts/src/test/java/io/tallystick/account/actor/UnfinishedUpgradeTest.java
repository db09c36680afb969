package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.ordering.members.GroupFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that require format 7 are refused until all nodes can read it. */
class UnfinishedUpgradeTest {

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestLedger.Node node = new TestLedger().new Node();
  private final Accounts accounts =
      NodeAccounts.alone(
          kit.system(),
          node,
          new MemoryJournal(),
          new AccountSettings(2, 10, 60_000, 1, GuardSettings.defaults()),
          new AccountActorStats());

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void partialReversalsWaitForFormatSeven() {
    node.groupReads(GroupFormat.OLDEST);
    assertThat(accounts.allowsPartialReversals()).isFalse();

    node.groupReads(GroupFormat.CAPPED);
    assertThat(accounts.allowsPartialReversals()).isTrue();
  }
}
