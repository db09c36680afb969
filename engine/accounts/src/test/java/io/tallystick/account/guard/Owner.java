package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.account.TestLedger;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A node's actor of the vault, and its responses. */
final class Owner {
  private static final ObjectMapper JSON = new ObjectMapper();

  final TestLedger.Node node;
  final ActorRef<AccountCommand> actor;

  Owner(ActorTestKit kit, TestLedger ledger, EntityJournal journal) {
    this(kit, ledger, journal, new GuardSettings(1_024, 256, 4, 120_000, 20));
  }

  Owner(ActorTestKit kit, TestLedger ledger, EntityJournal journal, GuardSettings settings) {
    node = ledger.new Node();
    actor =
        kit.spawn(
            GuardedAccount.create(
                TestLedger.VAULT, node, journal, Owner::noChain, settings, self -> {}));
  }

  private static CompletableFuture<AccountAnswer> noChain(Body chain, long deadlineNanos) {
    return CompletableFuture.failedFuture(new AssertionError("no chain waits here"));
  }

  CompletableFuture<AccountAnswer> submit(long id, long amount) {
    return submit(TestLedger.transfer(id, amount));
  }

  CompletableFuture<AccountAnswer> submit(Body single) {
    FutureReply reply = new FutureReply();
    actor.tell(new AccountCommand.Submit(single, System.nanoTime(), reply));
    return reply.answer();
  }

  CompletableFuture<AccountAnswer> policy(Policy policy, long ifVersion, Id maker) {
    FutureReply reply = new FutureReply();
    actor.tell(new AccountCommand.SetPolicy(policy, ifVersion, maker, reply));
    return reply.answer();
  }

  CompletableFuture<AccountAnswer> show() {
    FutureReply reply = new FutureReply();
    actor.tell(new AccountCommand.Show(reply));
    return reply.answer();
  }

  CompletableFuture<AccountAnswer> waiting(WaitingCursor after, int limit) {
    FutureReply reply = new FutureReply();
    actor.tell(new AccountCommand.ShowWaiting(after, limit, Id.ZERO, reply));
    return reply.answer();
  }

  CompletableFuture<AccountAnswer> approve(Id what, Id key, byte[] signature) {
    FutureReply reply = new FutureReply();
    actor.tell(new AccountCommand.Approve(what, key, signature, reply));
    return reply.answer();
  }

  /** Approves a single transfer with a key and returns the response. */
  String approve(long id, SigningKey key) throws Exception {
    return words(approve(new Id(0, id), key.id(), key.sign(statement(id))));
  }

  /** The statement that an approver of a single signs. */
  byte[] statement(long id) throws Exception {
    return Base64.getDecoder().decode(waiting(id).get("statement").asText());
  }

  /**
   * The request waiting under an id, or any waiting request if the id is 0; null if there is none.
   */
  JsonNode waiting(long id) throws Exception {
    for (JsonNode one : JSON.readTree(text(show())).get("waiting")) {
      if (id == 0 || one.get("id").asText().equals(Long.toString(id))) {
        return one;
      }
    }
    return null;
  }

  /** The result of a single transfer, the code of an error, or {@code waits}. */
  String result(long id, long amount) {
    return words(submit(id, amount));
  }

  static String words(CompletableFuture<AccountAnswer> answer) {
    try {
      AccountAnswer given = answer.get(10, TimeUnit.SECONDS);
      if (given.outcome() != null) {
        return TransferResult.of(given.outcome().results()[0]).wireName();
      }
      return given.waits() ? "waits" : "done";
    } catch (ExecutionException failed) {
      assertThat(failed.getCause()).isInstanceOf(TallystickException.class);
      TallystickException problem = (TallystickException) failed.getCause();
      boolean refused = problem.code().equals("policy_refused");
      return refused ? problem.code() + " " + problem.field() : problem.code();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  static String text(CompletableFuture<AccountAnswer> answer) throws Exception {
    return new String(answer.get(10, TimeUnit.SECONDS).document(), StandardCharsets.UTF_8);
  }
}
