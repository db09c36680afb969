package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.Actors;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ChainGrantsTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final int GRANTED_MAX = 3;

  private final TestLedger ledger = new TestLedger();
  private final Owner owner =
      new Owner(
          ACTORS.kit(),
          ledger,
          new MemoryJournal(),
          new GuardSettings(1_024, GRANTED_MAX, 4, 120_000, 3_600_000));

  /** Requests this many debits of 1 for a chain. */
  private CompletableFuture<AccountAnswer> ask(long chain, int debits) {
    TestLedger.Leg[] legs = new TestLedger.Leg[debits];
    for (int i = 0; i < debits; i++) {
      legs[i] = new TestLedger.Leg(10 * chain + i, TestLedger.VAULT, TestLedger.SHOP, 1);
    }
    FutureReply reply = new FutureReply();
    byte[] rows = TestLedger.chain(legs).records();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    owner.actor.tell(
        new AccountCommand.GrantRows(new Id(0, chain), new byte[32], rows, deadline, reply));
    return reply.answer();
  }

  private void granted(long chain, int debits) throws Exception {
    assertThat(ask(chain, debits).get(10, TimeUnit.SECONDS).granted()).isNotNull();
  }

  @Test
  void noMoreDebitsOfChainsAreGrantedAtATimeThanTheBoundAllows() throws Exception {
    var policy = new Approvers(ledger).policy(0, 0, 100, 60);
    assertThat(Owner.words(owner.policy(policy, 0, Id.ZERO))).isEqualTo("done");
    granted(1, 2);
    assertThat(Owner.words(ask(2, 2))).isEqualTo("account_busy");
    granted(3, 1);
    assertThat(Owner.words(ask(4, 1))).isEqualTo("account_busy");
    assertThat(owner.result(5, 1)).isEqualTo("account_busy");
    owner.actor.tell(
        new AccountCommand.Conclude(new Id(0, 1), AccountCommand.Conclusion.NOTHING, new long[0]));
    granted(2, 2);
  }
}
