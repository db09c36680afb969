package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountReply;
import io.tallystick.account.Actors;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A chain expires at one account while the last approval at another account settles it. */
class ExpiringChainTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final byte[] ROWS = TestLedger.exchange(1, 60, 70).records();
  private static final byte[] WHOLE = ChainSubject.digest(ROWS);

  private final TestLedger ledger = new TestLedger();
  private final Approvers people = new Approvers(ledger);
  private final List<CompletableFuture<AccountAnswer>> tries = new CopyOnWriteArrayList<>();
  private final ActorRef<AccountCommand> vault =
      ACTORS
          .kit()
          .spawn(
              GuardedAccount.create(
                  TestLedger.VAULT,
                  ledger.new Node(),
                  new MemoryJournal(),
                  (chain, deadlineNanos) -> next(),
                  new GuardSettings(1_024, 256, 4, 120_000, 3_600_000),
                  self -> {}));

  private CompletableFuture<AccountAnswer> next() {
    CompletableFuture<AccountAnswer> tried = new CompletableFuture<>();
    tries.add(tried);
    return tried;
  }

  private CompletableFuture<AccountAnswer> ask(Function<AccountReply, AccountCommand> command) {
    FutureReply reply = new FutureReply();
    vault.tell(command.apply(reply));
    return reply.answer();
  }

  private static long soon() {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
  }

  @Test
  void itIsNotSaidToHaveExpiredWhereItSettledJustInTime() throws Exception {
    var policy = people.policy(1, 0, 100, 60);
    assertThat(Owner.words(ask(to -> new AccountCommand.SetPolicy(policy, 0, Id.ZERO, to))))
        .isEqualTo("done");
    assertThat(Owner.words(ask(to -> new AccountCommand.LetWait(ROWS, Id.ZERO, 0, soon(), to))))
        .isEqualTo("waits");
    String shown = Owner.text(ask(AccountCommand.Show::new));
    String statement = shown.replaceAll("(?s).*\"statement\":\"([^\"]*)\".*", "$1");
    byte[] signature = people.alice.sign(Base64.getDecoder().decode(statement));
    Id what = ChainSubject.id(WHOLE);
    var approver = ask(to -> new AccountCommand.Approve(what, people.alice.id(), signature, to));
    Awaitility.await().until(() -> tries.size() == 1);
    ledger.pass(61);
    tries.get(0).complete(AccountAnswer.document(true, "{}".getBytes(StandardCharsets.US_ASCII)));
    Awaitility.await().until(() -> tries.size() == 2);
    int[] settled = {TransferResult.EXISTS.number(), TransferResult.EXISTS.number()};
    tries
        .get(1)
        .complete(AccountAnswer.settled(new Outcome(0, settled, new long[2], null, null, null)));
    assertThat(Owner.words(approver)).isEqualTo("done");
  }
}
